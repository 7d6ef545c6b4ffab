package sim

import (
	"reflect" //simlint:allow reflect the type of a message is only a key of a map
	"slices"

	"distsim/internal/kernel"
	"distsim/internal/kernel/startup"
)

// A gap is a stretch of time in which no operation succeeds and no fault begins or ends. Package internal/check/outage
// decides which gaps are outages.

// endGap must come just before the success of a client, or with 0 before a change of the faults.
func (w *World) endGap(served NodeID) {
	g := &w.startup.Gap
	if g.Watch != nil && int64(w.now)-g.From > g.Least {
		g.Watch(uint32(served))
	}
	g.From, g.Begun = int64(w.now), true
}

// noteOutcome must come just before an operation of a client ends. The index is that in the history.
func (w *World) noteOutcome(client NodeID, index int, succeeded bool) {
	switch g := &w.startup.Gap; {
	case succeeded:
		w.endGap(client)
		delete(g.Failed, uint32(client))
		if w.sender.IsServer() {
			g.Server = uint32(w.sender)
		}
	case g.Failed != nil:
		g.Failed[uint32(client)] = index
	}
}

// noteSearch notes that a client without an open operation sends a message to a server. That is a search if its last
// operation has failed, unless it also sends such messages after a success, as it does with heartbeats.
// The messages of a guest do not count, since its operating system sends some by itself.
func (w *World) noteSearch(m *machine, msg Message) {
	if m.log != nil || m.survivor != nil {
		return
	}
	g, kind := &w.startup.Gap, startup.Routine{Client: uint32(m.id), Type: reflect.TypeOf(msg)}
	index, failed := g.Failed[uint32(m.id)]
	if !failed && m.answers > 0 {
		g.Routines[kind] = true
	}
	if !failed || g.Routines[kind] {
		return
	}
	s, known := g.Searches[index]
	if known && g.Silence > 0 && int64(w.now)-s.Last > g.Silence {
		return
	}
	if s.Last = int64(w.now); !known {
		s.First = s.Last
	}
	g.Searches[index] = s
}

// suspendGaps has the watch measure the run so far, and then miss what follows until resume is called.
func (w *World) suspendGaps() (resume func()) {
	g, watch := &w.startup.Gap, w.startup.Gap.Watch
	if watch != nil {
		watch(0)
	}
	g.Watch = nil
	return func() { g.Watch = watch }
}

// changeFaults must come just before a fault begins or ends.
func (w *World) changeFaults() {
	w.endGap(0)
	w.health.changed = max(w.health.changed, w.now)
}

func (s internals) FaultsChanged() int64 { return int64(s.w.health.changed) }

func (s internals) Condition(id uint32) kernel.Condition {
	switch m := s.w.mustMachine(NodeID(id)); {
	case m.paused || m.stopped || !m.up && (m.id.IsServer() || m.inc > 0 && !m.halted):
		return kernel.Out
	case len(m.slow) > 0 || len(m.disk.rules.list) > 0:
		return kernel.Impaired
	}
	return kernel.Healthy
}

func (s internals) Link(from, to uint32) (c kernel.Condition) {
	w := s.w
	a, b := w.mustMachine(NodeID(from)).index, w.mustMachine(NodeID(to)).index
	if slices.ContainsFunc(w.net.connections.rules, func(r *connectionRule) bool { return r.links.spans(a, b) }) {
		c = kernel.Impaired
	}
	for _, r := range w.net.rules {
		switch {
		case r.Usual || !r.spans(a, b):
		case r.Cut && r.Type == "":
			return kernel.Out
		default:
			c = kernel.Impaired
		}
	}
	return c
}

// usualDelay is the longest time that the network without faults adds to its latency between two machines.
func (w *World) usualDelay(a, b *machine) (d Time) {
	for _, r := range w.net.rules {
		if r.Usual && r.spans(a.index, b.index) {
			d += Time(r.Delay.Max())
		}
	}
	return d
}
