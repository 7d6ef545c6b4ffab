package waits

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

// waitsAfter has the lines that a function adds to the chain of a script.
func waitsAfter(f func(*script), tell func(*chain)) (text string) {
	trace := tracetest.Play(f)
	c := newChain(trace, &guests.Snapshot{Record: trace.Len})
	tell(c)
	for _, w := range c.waits {
		text += w.Text + "\n"
	}
	return text
}

func TestFunctionThatAnotherCallerRunsHasNotEnded(t *testing.T) {
	running := func(functions ...string) *guests.State {
		s := &guests.State{ID: uint32(n1), Threads: []guests.Thread{{ID: 7}}}
		for _, f := range functions {
			s.Threads[0].Frames = append(s.Threads[0].Frames, guests.Frame{Function: f})
		}
		return s
	}
	ended := func(now *guests.State) string {
		crash := func(s *script) { s.Fault("crash", n2) }
		return waitsAfter(crash, func(c *chain) { c.endedThreads(now, running("q.read"), 0, c.faults[0]) })
	}
	want(t, ended(running("q.reconnect")), "no goroutine of n1 runs q.read any more")
	want(t, ended(running("q.read", "q.reconnect")), "!no goroutine")
}

func TestSubscriptionThatIsRenewedInABatchHasNotEnded(t *testing.T) {
	ended := func(renewal string) string {
		return waitsAfter(func(s *script) {
			s.Boot(n1)
			client, server := s.Dial(n1, n2)
			s.Exchange(client, server, "listen mail", "OK")
			s.Crash(n2)
			s.Deliver(server.Control("tcp.Rst"))
			client, server = s.Dial(n1, n2)
			s.Exchange(client, server, renewal, "OK")
		}, func(c *chain) {
			c.old = sim.Never
			c.endedSubscription(n1)
		})
	}
	want(t, ended("listen jobs"), "n1 sent `listen mail` on a connection that ended with the crash of n2")
	want(t, ended("listen jobs; listen mail"), "!listen")
}

func TestMigrationsAreNoPoll(t *testing.T) {
	stopped := func(gap time.Duration) string {
		return waitsAfter(func(s *script) {
			s.Boot(n1)
			s.Invoke("start()")
			client, server := s.Dial(n1, n2)
			for range 5 {
				s.Wait(n1, gap)
				s.Exchange(client, server, "BEGIN", "OK")
			}
		}, func(c *chain) {
			c.now, c.old = sim.Time(time.Minute), sim.Time(50*time.Second)
			c.silence(n1, c.seriesOf(n1), false)
		})
	}
	want(t, stopped(time.Second), "n1 has not sent `BEGIN` to n2 since 5.0")
	want(t, stopped(30*time.Millisecond), "!BEGIN")
}

func TestThreadThatAnErrorHasEnded(t *testing.T) {
	lost := func(first string, restarts bool) string {
		return waitsAfter(func(s *script) {
			s.Boot(n1)
			const traceback = "Traceback (most recent call last):"
			for _, line := range []string{first, traceback, `  File "/app/q/work.py", line 4, in run`, "q.GoneError: reset"} {
				s.Log(n1, line)
			}
			if restarts {
				s.Restart(n1)
			}
		}, func(c *chain) { c.lostThread(n1) })
	}
	want(t, lost("Exception in thread w1:", false), "n1 is alive, but an error ended one of its threads",
		"q.GoneError: reset at run (q/work.py:4)")
	want(t, lost("Exception in thread w1:", true), "!alive")
	want(t, lost("ERROR will retry", false), "!alive")
}

func TestOperationsOfOneKindThatKeepFailing(t *testing.T) {
	const failed = "unknown (timeout)"
	failures := func(lastSubmit string) (n int) {
		waitsAfter(func(s *script) {
			for _, result := range []string{failed, failed, failed, lastSubmit} {
				s.Complete(s.Invoke("submit(1)"), result)
				s.Complete(s.Invoke("effects()"), "[]")
			}
		}, func(c *chain) { n = len(c.failuresOfOneKind(c1)) })
		return n
	}
	if all, none := failures(failed), failures("true"); all != 4 || none != 0 {
		t.Errorf("got %d failures, and %d after a success; want 4 and 0", all, none)
	}
}

func TestRequestsThatDifferAreNotCalledTheSame(t *testing.T) {
	get := func(text string) attempt { return attempt{request: &request{Message: &conns.Message{Text: text}}} }
	first, next := get("GET /1"), get("GET /2")
	want(t, repeated([]attempt{first, next}), "requests like `GET /2`")
	want(t, repeated([]attempt{next, next}), "`GET /2`", "!like")
}

func TestClientWhoseOperationsFail(t *testing.T) {
	rule(t, ofClient, "c1's last 2 operations have failed, since 0.002s; the latest is put(b): timeout", func(s *scene) {
		s.Complete(s.Invoke("get(a)"), either(s.given("the one before has succeeded"), "1", "unknown (timeout)"))
		s.Complete(s.Invoke("put(a)"), "unknown (timeout)")
		s.Complete(s.Invoke("put(b)"), "unknown (timeout)")
		if !s.given("the client still runs") {
			s.exit(c1)
		}
	})
	rule(t, ofClient, "c1's last 2 finished operations have failed", func(s *scene) {
		s.every(c1, recent, second, recent+second, func() { s.Complete(s.Invoke("put(a)"), "unknown (timeout)") })
		if s.given("a third is open") {
			s.Invoke("put(b)")
		}
	})
	rule(t, ofClient, "operations of one kind have failed", func(s *scene) {
		gap, to := either(s.given("there are three"), 10*second, 50*second), either(s.given("they go on"), recent, 30*second)
		s.every(c1, gap, second, to, func() {
			s.Complete(s.Invoke("put(a)"), "unknown (timeout)")
			s.Complete(s.Invoke("get(a)"), "1")
		})
	})
}

func TestOperationsThatFailBetweenOthers(t *testing.T) {
	rule(t, ofClient, "c1 has had operations fail alike 11 times since 1.001s", func(s *scene) {
		s.every(c1, 5*second, second, either(s.given("that goes on"), recent, 20*second), func() {
			s.Complete(s.Invoke("get(k1)"), either(s.given("they fail"), "failed (no reply from n1)", "7"))
			s.Complete(s.Invoke("get(k1)"), "7")
		})
	})
}

func TestClientThatIsStuckBetweenOperations(t *testing.T) {
	rule(t, ofClient, "path: c1 sleeps in main.main", func(s *scene) {
		s.run(c1, "sleep", "main.main")
		s.Complete(s.Invoke("get(a)"), either(s.given("the last has succeeded"), "1", "unknown (timeout)"))
	})
}

func TestServerThatKeepsExiting(t *testing.T) {
	play := func(s *scene, work func()) {
		gap, to := either(s.given("there are three exits"), 5*second, 50*second), either(s.given("they go on"), recent, 20*second)
		s.every(n1, gap, second, to, func() {
			work()
			s.exit(n1)
			s.start(n1)
		})
		if !s.given("no crash has followed") {
			s.losePower(n1)
		}
	}
	rule(t, ofAudit, "hint: n1 has exited", func(s *scene) { play(s, func() {}) })
	rule(t, sim.Violation{Stalled: true, Nodes: []sim.NodeID{n1}}, "path: n1 has tried to connect to port 80 of n2", func(s *scene) {
		play(s, func() { s.refuse(n1, n2) })
	})
}

func TestSuspectsAreToldOnlyWithoutARoot(t *testing.T) {
	rule(t, ofClient, "n2 has been down", func(s *scene) {
		s.order(n1, "GET /a")
		if !s.given("the chain has no root") {
			s.losePower(n1)
		}
		s.exit(n2)
	})
}

func TestLongChainLosesItsAsidesAndThenItsMiddle(t *testing.T) {
	var waits []Wait
	for _, text := range strings.Split("abcdeFghijK", "") {
		waits = append(waits, Wait{Text: text, Aside: text == strings.ToUpper(text)})
	}
	for n, kept := range map[int]string{8: "abcdeFgh", 9: "abcdeghi", 11: "abcdghij"} {
		got := ""
		for _, w := range shortened(slices.Clone(waits[:n])) {
			got += w.Text
		}
		if got != kept {
			t.Errorf("of %d lines got %s, want %s", n, got, kept)
		}
	}
}

func TestOnlyLivenessAndDeadlocksHaveAChain(t *testing.T) {
	tracetest.Rule(t, "has not returned", func(given tracetest.Given) string {
		trace := traceOf(nil, func(s *scene) {
			s.run(c1, "select")
			s.Invoke("get(k)")
		})
		trace.Snapshots = either(given("there is a snapshot"), trace.Snapshots, nil)
		property := either(given("it is a deadlock"), guests.Deadlock, "linearizable")
		return linesOf(trace, sim.Violation{Property: property, Nodes: []sim.NodeID{c1}})
	})
}

func TestServerThatHasStoppedExiting(t *testing.T) {
	for _, c := range []struct {
		gap, last time.Duration
		part      string
	}{{second, recent, "has exited"}, {20 * second, 45 * second, "has exited"}, {second, 45 * second, "!has exited"}} {
		rule(t, ofAudit, c.part, func(s *scene) {
			s.every(n1, c.gap, c.last-2*c.gap, c.last, func() {
				s.exit(n1)
				s.start(n1)
			})
		})
	}
}

func TestStuckNodeThatNoRequestExplains(t *testing.T) {
	for part, add := range map[string]func(*scene){
		"for a mutex in q.get": func(s *scene) { s.run(c1, "sync.Mutex.Lock", "q.get").Holder = 9 },
		"after `SUBSCRIBE news`": func(s *scene) {
			s.connect(c1, n1).ask("SUBSCRIBE news").reply("OK")
			s.losePower(n1)
		},
		"the main thread of c1": func(s *scene) {
			s.states[c1].Native = true
			s.run(c1, "futex")
		},
	} {
		rule(t, ofClient, part, func(s *scene) {
			s.Invoke("get(k)")
			if s.given("there is that") {
				add(s)
			}
		})
	}
}

func TestFaultThatALineGoesBackTo(t *testing.T) {
	rule(t, ofAudit, "[partition]", func(s *scene) {
		s.Fault("partition")
		s.Fault(either(s.given("a later one disturbs nothing"), "clock_offset", "delay"))
		s.Fault(either(s.given("or has found no connection"), "reset_connection", "delay"))
		s.Fault("crash", either(s.given("or is on no peer"), n3, n1))
		s.connect(n2, n1).poll(second, recent, "READ group", "ERR no group")
	})
	rule(t, ofAudit, "[terminate]", func(s *scene) {
		s.Fault("terminate", either(s.given("it is on the node"), n1, n2))
		s.exit(n1)
		s.Fault("crash", n1)
	})
}
