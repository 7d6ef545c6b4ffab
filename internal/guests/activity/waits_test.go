package activity

import (
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
)

// waitsAfter has the lines that a function adds to the chain of a script.
func waitsAfter(f func(*script), tell func(*chain)) (text string) {
	trace, _ := play(f)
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
		return waitsAfter(func(s *script) { s.fault("crash", n2) }, func(c *chain) { c.endedThreads(now, running("q.read"), &c.trace.Struck[0]) })
	}
	want(t, ended(running("q.reconnect")), "no goroutine of n1 runs q.read any more")
	want(t, ended(running("q.read", "q.reconnect")), "!no goroutine")
}

func TestAdvisoryLockIsNoTransaction(t *testing.T) {
	session := func(first string) string {
		return waitsAfter(func(*script) {}, func(c *chain) {
			sent := &sim.Record{}
			c.tellTransaction(c.all[0], &transfer{text: first, sent: sent}, &transfer{text: "SELECT 1", sent: sent})
		})
	}
	want(t, session("BEGIN"), "after `SELECT 1` in an open transaction")
	want(t, session("SELECT pg_advisory_lock(5)"), "and earlier `SELECT pg_advisory_lock(5)`", "!transaction")
}

func TestThreadThatAnErrorHasEnded(t *testing.T) {
	lost := func(first string, restarts bool) string {
		return waitsAfter(func(s *script) {
			s.step = s.add(sim.KindBoot, n1, 0, "", "")
			for _, line := range []string{first, pythonTraceback, `  File "/app/q/work.py", line 4, in run`, "q.GoneError: reset"} {
				s.log(n1, line)
			}
			if restarts {
				s.restart(n1)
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
				s.complete(s.invoke("submit(1)"), result)
				s.complete(s.invoke("effects()"), "[]")
			}
		}, func(c *chain) { n = len(c.failuresOfOneKind(c1)) })
		return n
	}
	if all, none := failures(failed), failures("true"); all != 4 || none != 0 {
		t.Errorf("got %d failures, and %d after a success; want 4 and 0", all, none)
	}
}

func TestRequestsThatDifferAreNotCalledTheSame(t *testing.T) {
	first, second := attempt{request: &transfer{text: "GET /1"}}, attempt{request: &transfer{text: "GET /2"}}
	want(t, repeated([]attempt{first, second}), "requests like `GET /2`")
	want(t, repeated([]attempt{second, second}), "`GET /2`", "!like")
}
