package waits

import (
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/conns"
	"distsim/internal/guests/tracetest"
	"distsim/sim"
)

type (
	script = tracetest.Script
)

var (
	n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)
	c1         = sim.Client(1)

	want = tracetest.Want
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
		return waitsAfter(func(s *script) { s.Fault("crash", n2) }, func(c *chain) { c.endedThreads(now, running("q.read"), &c.trace.Struck[0]) })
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
			for _, line := range []string{first, "Traceback (most recent call last):", `  File "/app/q/work.py", line 4, in run`, "q.GoneError: reset"} {
				s.Log(n1, line)
			}
			if restarts {
				s.Restart(n1)
			}
		}, func(c *chain) { c.lostThread(n1) })
	}
	want(t, lost("Exception in thread w1:", false), "n1 is alive, but an error ended one of its threads", "q.GoneError: reset at run (q/work.py:4)")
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
	first, second := attempt{request: &request{Message: &conns.Message{Text: "GET /1"}}}, attempt{request: &request{Message: &conns.Message{Text: "GET /2"}}}
	want(t, repeated([]attempt{first, second}), "requests like `GET /2`")
	want(t, repeated([]attempt{second, second}), "`GET /2`", "!like")
}
