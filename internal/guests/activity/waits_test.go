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
