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
	end := moments[0].seq
	for i := len(t.faults) - 1; i >= 0; i-- {
		f := &t.faults[i]
		elsewhere := len(f.Nodes) > 0 && len(v.Nodes) > 0 && !slices.ContainsFunc(f.Nodes, func(id sim.NodeID) bool { return slices.Contains(v.Nodes, id) })
		cutOff := slices.ContainsFunc(moments, func(m moment) bool { return m.to.IsClient() && f.inForce(m.seq) && t.cutsOff(m.from, f) })
		if f.Fault < end && !f.disturbsClock() && !f.onConnection() && (!elsewhere || cutOff) {
			m := t.struck(f, v.Subject)
			m.weight = context + 1
			return []moment{m}
		}
	}
	return nil
}

// clocks is the last fault before a record that disturbed a clock: any for a lease, else one of
// the machines of the evidence. Clocks that only run at another rate or show another time are
// so for the whole run, which explains something only if nothing else happened.
func (t *Teller) clocks(end uint64, v sim.Violation, any bool) []moment {
	alone := !slices.ContainsFunc(t.faults, func(f fault) bool { return f.Fault < end && !f.disturbsClock() })
	for i := len(t.faults) - 1; i >= 0; i-- {
		f := &t.faults[i]
		hit := any || slices.ContainsFunc(f.Nodes, func(id sim.NodeID) bool { return slices.Contains(v.Nodes, id) })
		if f.Fault > end || !hit || !f.disturbsClock() {
			continue
		}
		m := t.struck(f, v.Subject)
		if m.weight = mainFault; f.Kind == "clock_drift" || f.Kind == "clock_offset" {
			m.weight = context + boolean(any && alone)*(nextFault-context)
		}
		return []moment{m}
	}
	return nil
}

// causes are the faults behind a why-slice: the two that it says most of, those first that
// were still in force when the impossible happened.
func (t *Teller) causes(why causalslice.Result, moments []moment, subject string) []moment {
	blame, end := t.blame(why), moments[0].seq
	first := slices.MinFunc(moments, func(a, b moment) int { return compare(a.seq, b.seq) }).seq
	order := make([]int, 0, len(blame))
	for i, n := range blame {
		f := &t.faults[i]
		over := f.stops() && f.ended != 0 && f.ended < first // before anything that is told
		if n > 0 && f.Fault <= end && !over {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int {
		x, y := t.faults[a].inForce(end), t.faults[b].inForce(end)
		return cmp.Or(boolean(y)-boolean(x), blame[b]-blame[a])
	})
	var out []moment
	for n, i := range order[:min(len(order), 2)] {
		m := t.struck(&t.faults[i], subject)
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
	for i := range t.faults {
		f := &t.faults[i]
		during := first < f.Fault && f.Fault < last || f.inForce(first)
		if during && f.stops() && slices.ContainsFunc(f.Nodes, func(id sim.NodeID) bool { return slices.Contains(involved, id) }) {
			m := t.struck(f, v.Subject)
			m.weight = interruption
			out = append(out, m)
		}
	}
	return out
}
