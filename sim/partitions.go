package sim

import "slices"

// Wall records a period in which some links dropped all messages, as in a partition. It began after the trace record
// Began, and ended after the record Ended.
type Wall struct {
	Began, Ended     uint64     // Ended is 0 if the links were still cut when the run ended
	BeganAt, EndedAt Time       // the exact times, since a flapping link changes between records
	From, To         []NodeID   // the links from any node in From to any node in To were cut; nil means all nodes
	Groups           [][]NodeID // if set, the links between different groups were cut instead
}

// Covers reports whether the link from a to b was cut.
func (x *Wall) Covers(a, b NodeID) bool {
	if a == b {
		return false
	}
	if x.Groups == nil {
		return (x.From == nil || slices.Contains(x.From, a)) && (x.To == nil || slices.Contains(x.To, b))
	}
	from, to := x.group(a), x.group(b)
	return from >= 0 && to >= 0 && from != to
}

func (x *Wall) group(id NodeID) int {
	return slices.IndexFunc(x.Groups, func(g []NodeID) bool { return slices.Contains(g, id) })
}

// Struck describes the effect of a fault. Reports show it.
type Struck struct {
	Fault uint64   // the trace record of the fault
	Kind  string   // such as "crash"
	Nodes []NodeID // the nodes that it targeted
	Words string   // the description, such as "n2 crashes"
	Send  uint64   // for a fault on a connection, the record of the affected packet; otherwise 0
}

// FaultStrikes adds the description of a fault to the trace. It calls tell only if the trace keeps its records. The
// description does not affect the trace hash.
func (w *World) FaultStrikes(tell func() Struck) {
	if w.trace.keep {
		w.trace.Struck = append(w.trace.Struck, tell())
	}
}

// noteWall keeps what a rule cuts, with the records. It returns its place, from 1; 0: nothing.
func (w *World) noteWall(r *LinkRule) int {
	t := &w.trace
	if !t.keep || !r.Cut || r.Type != "" {
		return 0
	}
	t.Walls = append(t.Walls, Wall{Began: t.Len, BeganAt: w.now, From: r.From, To: r.To, Groups: r.Groups})
	return len(t.Walls)
}

func (t *Trace) mended(wall int, now Time) {
	if wall != 0 {
		t.Walls[wall-1].Ended, t.Walls[wall-1].EndedAt = t.Len, now
	}
}
