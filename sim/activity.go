package sim

// Activity counts how often a node has received a message, waited, run slowly or depended on its clocks. The counts show whether a fault
// had any effect on the node. For example, a pause had no effect if Waits did not grow while it lasted. The counts are
// not part of the trace hash.
type Activity struct {
	Messages   uint64 // that it has received
	Waits      uint64 // messages, timers and sends held up by a paused or busy process
	SlowSteps  uint64 // steps that took time
	WallReads  uint64 // calls of Env.Now
	ClockReads uint64 // calls of Env.Now and Env.Elapsed
	Timers     uint64 // timers that were running while the clock's rate was off
}

// Activity returns a node's counts, summed over all its restarts. Counting may begin as late as the first call, so only
// the difference between two calls is meaningful.
func (w *World) Activity(id NodeID) Activity {
	m := w.mustMachine(id)
	for len(w.activity) <= m.index {
		w.activity = append(w.activity, Activity{})
	}
	return w.activity[m.index]
}

// counts is where a node's activity is counted. It is kept outside of machine, whose size is tuned.
func (w *World) counts(m *machine) *Activity {
	if m.index < len(w.activity) {
		return &w.activity[m.index]
	}
	return &w.uncounted
}

// noteHeldUp counts a wait if a pause is all that keeps a send or the inbox from going on.
func (w *World) noteHeldUp(m *machine) {
	if m.paused && (m.nextMayLeave(w.now) || len(m.inbox) > 0) {
		w.counts(m).Waits++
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
