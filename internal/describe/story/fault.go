package story

import (
	"slices"
	"time"

	"distsim/internal/describe/causalslice"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// fault is one that struck in the run.
type fault struct {
	sim.Struck
	ended uint64 // its record; 0: never
	lasts time.Duration
}

// inForce reports whether the fault was, right after a record.
func (f *fault) inForce(seq uint64) bool { return f.Fault <= seq && (f.ended == 0 || seq < f.ended) }

// stops reports whether the fault stops its machines.
func (f *fault) stops() bool { return faultkind.Is(f.Kind, faultkind.Stops) }

func (f *fault) disturbsClock() bool { return faultkind.Is(f.Kind, faultkind.Clock) }

// faultsOf lists the faults of a trace by their beginning.
func faultsOf(t *sim.Trace) []fault {
	all := make([]fault, len(t.Struck))
	place := map[uint64]int{}
	for i, s := range t.Struck {
		all[i].Struck, place[s.Fault] = s, i
	}
	for _, r := range t.Records() {
		if r.Kind != sim.KindHeal {
			continue
		}
		if i, ok := place[r.Cause]; ok {
			all[i].ended, all[i].lasts = r.Seq, time.Duration(r.At-t.At(r.Cause).At)
		}
	}
	return all
}

// blame counts for each fault how much of a why-slice it is behind: messages that it kept
// from arriving, machines that it stopped.
func (t *Teller) blame(why causalslice.Result) []int {
	counts := make([]int, len(t.faults))
	for _, a := range why.Absences {
		if i := t.behind(t.trace.At(a.Seq)); i >= 0 {
			counts[i] += 1 + a.More
		}
	}
	for _, item := range why.Records {
		r := t.trace.At(item.Seq)
		switch r.Kind {
		case sim.KindCrash, sim.KindPause, sim.KindHalt, sim.KindClock, sim.KindWipe:
			if i := t.faultOf(r.Cause); i >= 0 {
				counts[i]++
			}
		}
	}
	return counts
}

func (t *Teller) faultOf(seq uint64) int {
	return slices.IndexFunc(t.faults, func(f fault) bool { return f.Fault == seq })
}

// behind is the fault that kept a message from arriving, or -1 if there is none or the trace
// does not say which.
func (t *Teller) behind(r *sim.Record) int {
	for i := range t.trace.Walls {
		if wall := &t.trace.Walls[i]; r.Fate == sim.Cut && cutDuring(wall, r.Seq) && wall.Covers(r.From(), r.To()) {
			if own := t.faultOf(wall.Began); own >= 0 && t.cutAt(wall, wall.Began) {
				return own
			}
			return t.only("flap", r) // which cuts links long after it began
		}
	}
	kinds := map[sim.Fate]string{sim.Cut: "filter", sim.Lost: "loss", sim.Corrupted: "corrupt", sim.Overflow: "bandwidth"}
	return t.only(kinds[r.Fate], r)
}

// only is the one fault of a kind that was in force on an end of a message's link, or -1.
func (t *Teller) only(kind string, r *sim.Record) int {
	found := -1
	for i := range t.faults {
		f := &t.faults[i]
		if f.Kind != kind || !f.inForce(r.Seq) || len(f.Nodes) > 0 && !slices.Contains(f.Nodes, r.From()) && !slices.Contains(f.Nodes, r.To()) {
			continue
		}
		if found >= 0 {
			return -1
		}
		found = i
	}
	return found
}
