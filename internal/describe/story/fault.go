package story

import (
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/faultindex"
	"distsim/sim"
)

// fault is short for the type that most of this package handles.
type fault = faultindex.Fault

// Faults lists those that struck, in the order in which they began. The caller must not change them.
func (t *Teller) Faults() faultindex.Index { return t.faults }

// blame counts for each fault how much of a why-slice it is behind: messages that it kept
// from arriving, machines that it stopped.
func (t *Teller) blame(why causalslice.Result) map[*fault]int {
	counts := map[*fault]int{}
	for _, a := range why.Absences {
		if f := t.behind(t.trace.At(a.Seq)); f != nil {
			counts[f] += 1 + a.More
		}
	}
	for _, item := range why.Records {
		r := t.trace.At(item.Seq)
		switch r.Kind {
		case sim.KindCrash, sim.KindPause, sim.KindHalt, sim.KindClock, sim.KindWipe:
			if f := t.faults.At(r.Cause); f != nil {
				counts[f]++
			}
		}
	}
	return counts
}

// behind is the fault that kept a message from arriving, or nil if there is none or the trace
// does not say which.
func (t *Teller) behind(r *sim.Record) *fault {
	for i := range t.trace.Walls {
		if wall := &t.trace.Walls[i]; r.Fate == sim.Cut && cutDuring(wall, r.Seq) && wall.Covers(r.From(), r.To()) {
			if own := t.faults.At(wall.Began); own != nil && t.cutAt(wall, wall.Began) {
				return own
			}
			return t.only("flap", r) // which cuts links long after it began
		}
	}
	kinds := map[sim.Fate]string{sim.Cut: "filter", sim.Lost: "loss", sim.Corrupted: "corrupt", sim.Overflow: "bandwidth"}
	return t.only(kinds[r.Fate], r)
}

// only is the one fault of a kind that was in force on a message's link. It is nil if there are several, since any
// of them may have dropped the message.
func (t *Teller) only(kind string, r *sim.Record) *fault {
	found := t.faults.Where(func(f *fault) bool { return f.Kind == kind && f.InForce(r.Seq) && f.Covers(r) })
	if len(found) != 1 {
		return nil
	}
	return found[0]
}
