package story

import (
	"cmp"
	"slices"

	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// A stretch is the part of a run in which the damage was done. The zero value means that it is unknown.
type stretch struct {
	from   sim.Time
	faults []*fault // that had an effect in it, the latest first
}

// excludes reports whether a fault had no effect in a known stretch. Stalls and wrong clocks may last the whole run.
func (s stretch) excludes(f *fault) bool {
	return len(s.faults) > 0 && f.Disturbs() && !slices.Contains(s.faults, f)
}

// suspectStretch is the one in the evidence of a violation. Without that, a failure to recover from many faults
// has the time since its probe last passed. A stretch without faults counts as unknown.
func (t *Teller) suspectStretch(v sim.Violation) stretch {
	from, to := sim.Time(v.Evidence.SuspectFrom), sim.Time(v.Evidence.SuspectTo)
	if from == 0 && to == 0 && v.Property == "recovers" && len(t.faults) > fewFaults {
		from = t.lastSuccess(v)
	}
	faults := t.effective(v.Seq, from, cmp.Or(to, sim.Never))
	if from == 0 && to == 0 || len(faults) == 0 {
		return stretch{}
	}
	return stretch{from, faults}
}

// lastSuccess is when an operation of a node of a violation last succeeded; 0 if none did.
func (t *Teller) lastSuccess(v sim.Violation) sim.Time {
	for r := t.trace.At(v.Seq); r != nil; r = t.trace.At(r.Seq - 1) {
		if r.Kind != sim.KindReturn || !slices.Contains(v.Nodes, r.Node) {
			continue
		}
		if _, why := guesttrace.CutError(r.Text); why == "" {
			return r.At
		}
	}
	return 0
}

// effective lists the faults up to a record that had an effect between two instants, the latest first.
func (t *Teller) effective(end uint64, from, to sim.Time) []*fault {
	faults := t.faults.Where(func(f *fault) bool {
		missed := f.OnConnection() && !f.TookConnection()
		overlaps := f.EffectAt <= to && (f.EffectAt >= from || f.EndedAt > from)
		return f.Effect() <= end && f.Disturbs() && !missed && overlaps
	})
	slices.SortStableFunc(faults, func(a, b *fault) int { return cmp.Compare(b.Effect(), a.Effect()) })
	return faults
}

// withSuspects replaces the faults outside a stretch, unless they are evidence, with the latest in it. Faults on
// connections are chosen separately, but a failure to recover always has its last fault, of whatever kind.
func (t *Teller) withSuspects(moments []moment, v sim.Violation, s stretch) []moment {
	moments = slices.DeleteFunc(moments, func(m moment) bool {
		f := t.faults.At(m.seq)
		return f != nil && m.weight < evidence && s.excludes(f)
	})
	others := slices.DeleteFunc(slices.Clone(s.faults), (*fault).OnConnection)
	for _, f := range others[:min(len(others), fewFaults)] {
		moments = append(moments, t.weighted(f, interruption))
	}
	if latest := slices.DeleteFunc(t.effective(v.Seq, 0, sim.Never), s.excludes); len(latest) > 0 && v.Property == "recovers" {
		moments = append(moments, t.weighted(latest[0], evidence))
	}
	return moments
}

// weighted is the moment of a fault, with a weight.
func (t *Teller) weighted(f *fault, weight int) moment {
	m := t.struck(f, "")
	m.weight = weight
	return m
}
