package story

import (
	"cmp"
	"slices"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
)

// culprits are the faults that a story tells: those that stopped a machine of the evidence,
// those behind messages that did not arrive, and what disturbed a clock, if it is a lease that
// was broken or if no other fault explains anything.
func (t *Teller) culprits(why causalslice.Result, v sim.Violation, moments []moment) []moment {
	out := t.interruptions(moments, v)
	out = append(out, t.causes(why, moments, v.Subject)...)
	inSection := slices.ContainsFunc(moments, func(m moment) bool { return t.cast.at(m.to, m.seq).lock != "" })
	if inSection || len(out) == 0 {
		out = append(out, t.clocks(moments[0].seq, v, inSection)...)
	}
	if len(out) == 0 {
		out = t.latest(moments, v)
	}
	return out
}

// latest is the last fault before the end that may have hit a machine of the violation, or cut
// off one that answered in it, but for those of clocks. It fills up a short story.
func (t *Teller) latest(moments []moment, v sim.Violation) []moment {
	f := t.faults.Last(func(f *fault) bool {
		elsewhere := len(f.Nodes) > 0 && len(v.Nodes) > 0 && !f.Hits(v.Nodes...)
		cutOff := func(m moment) bool { return m.to.IsClient() && f.InForce(m.seq) && t.cutsOff(m.from, f) }
		near := !elsewhere || slices.ContainsFunc(moments, cutOff)
		return f.Fault < moments[0].seq && !f.OnClock() && !f.OnConnection() && near
	})
	if f == nil {
		return nil
	}
	m := t.struck(f, v.Subject)
	m.weight = context + 1
	return []moment{m}
}

// clocks is the last fault before a record that disturbed a clock: any for a lease, else one of
// the machines of the evidence. Clocks that only run at another rate or show another time are
// so for the whole run, which explains something only if nothing else happened.
func (t *Teller) clocks(end uint64, v sim.Violation, any bool) []moment {
	f := t.faults.Last(func(f *fault) bool { return f.Fault <= end && f.OnClock() && (any || f.Hits(v.Nodes...)) })
	if f == nil {
		return nil
	}
	alone := !slices.ContainsFunc(t.faults, func(f *fault) bool { return f.Fault < end && !f.OnClock() })
	m := t.struck(f, v.Subject)
	switch lasting := f.Kind == "clock_drift" || f.Kind == "clock_offset"; {
	case !lasting:
		m.weight = mainFault
	case any && alone:
		m.weight = nextFault
	default:
		m.weight = context
	}
	return []moment{m}
}

// causes are the faults behind a why-slice: the two that it says most of, those first that
// were still in force when the impossible happened.
func (t *Teller) causes(why causalslice.Result, moments []moment, subject string) []moment {
	blame, end := t.blame(why), moments[0].seq
	first := slices.MinFunc(moments, func(a, b moment) int { return cmp.Compare(a.seq, b.seq) }).seq
	order := t.faults.Where(func(f *fault) bool {
		over := f.Stops() && f.Ended != 0 && f.Ended < first // before anything that is told
		return blame[f] > 0 && f.Fault <= end && !over
	})
	slices.SortStableFunc(order, func(a, b *fault) int {
		return cmp.Or(boolean(b.InForce(end))-boolean(a.InForce(end)), blame[b]-blame[a])
	})
	var out []moment
	for n, f := range order[:min(len(order), 2)] {
		m := t.struck(f, subject)
		m.weight = mainFault
		if n > 0 {
			m.weight = nextFault
		}
		out = append(out, m)
	}
	return out
}

// interruptions are the faults that stopped a machine of the evidence while it was at it.
func (t *Teller) interruptions(moments []moment, v sim.Violation) []moment {
	first, last := v.Seq, moments[0].seq
	involved := slices.Clone(v.Nodes)
	for _, m := range moments {
		first = min(first, m.seq)
		involved = append(involved, m.from)
	}
	var out []moment
	for _, f := range t.faults {
		during := first < f.Fault && f.Fault < last || f.InForce(first)
		if during && f.Stops() && f.Hits(involved...) {
			m := t.struck(f, v.Subject)
			m.weight = interruption
			out = append(out, m)
		}
	}
	return out
}
