package sim

// Activity counts the events of one node through which a fault can affect it. A fault during
// which the relevant count did not grow had no effect. The counts are not part of the trace hash.
type Activity struct {
	Waits      uint64 // messages, timers and sends held up by a paused or busy process
	SlowSteps  uint64 // steps that took time
	WallReads  uint64 // calls of Env.Now
	ClockReads uint64 // calls of Env.Now and Env.Elapsed
	Timers     uint64 // timers that were running while the clock's rate was off
}

// Activity returns a node's counts so far, over all its incarnations.
func (w *World) Activity(id NodeID) Activity { return w.mustMachine(id).activity }

// noteHeldUp counts a wait if a pause is all that keeps a send or the inbox from going on.
func (m *machine) noteHeldUp(now Time) {
	if m.paused && (m.nextMayLeave(now) || len(m.inbox) > 0) {
		m.activity.Waits++
	}
}

// hit sets Hit in the matching rules on the link that between last looked at.
func (n *network) hit(matches func(*LinkRule) bool) {
	for _, r := range n.rules {
		if r.combined && matches(r) {
			notice(r.Hit)
		}
	}
}

// hit sets Hit in the matching rules that cover a file.
func (d *disk) hit(file string, matches func(*DiskRule) bool) {
	for _, r := range d.rules.list {
		if matches(r) && r.covers(file) {
			notice(r.Hit)
		}
	}
}

func cutsLink(r *LinkRule) bool { return r.Cut }
