package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// In a real system most faults of a failing plan only move the few that matter into a narrow window, so none can go.
// The passes here make that window wide, after which they can.

// merge lets a fault last until the end of a later one, in place of that. Equal faults come first: the run then hardly changes.
func (s *searcher) merge() {
	for _, equal := range []bool{true, false} {
		for i := len(s.best.Plan.Faults) - 1; i > 0; i-- {
			if all := s.best.Plan.Faults; i < len(all) && (all[i-1].Fault.String() == all[i].Fault.String()) == equal {
				s.first(merged(s.best.Plan, i), 0)
			}
		}
	}
}

// merged are the plans in which the i-th fault or the one before it covers the time of both, if they lie close together.
func merged(p faults.Plan, i int) (out []faults.Plan) {
	a, b := p.Faults[i-1], p.Faults[i]
	gap := time.Duration(b.At-a.At) - a.For
	if a.After.Subject != 0 || b.After.Subject != 0 || a.For == 0 || b.For == 0 || b.At < a.At || gap > min(a.For, b.For) {
		return nil
	}
	for _, f := range []faults.Fault{a.Fault, b.Fault} {
		q := p.Clone()
		q.Faults = slices.Replace(q.Faults, i-1, i+1, faults.Entry{Fault: f, At: a.At, For: a.For + max(gap+b.For, 0)})
		out = append(out, q)
	}
	return out
}

// handful is how many faults an amplified plan has at most.
const handful = 4

// amplify tries plans with a handful of the best one's faults, made stronger, each under a new seed.
func (s *searcher) amplify() {
	const tries = 400
	d := dice(s.runs)
	for n := 0; n < tries && len(s.best.Plan.Faults) > handful && !s.Bounds.Script && !s.over(); n++ {
		s.tryUpTo(amplified(s.best.Plan, &d), s.weight(&s.best), 2*s.most()) // operations are easier to remove than faults
	}
}

func isStall(e faults.Entry) bool { return e.Fault.Kind() == "stall" }

// amplified has a few of a plan's faults in their order, and mostly one of its stalls.
func amplified(from faults.Plan, d *dice) faults.Plan {
	stalls, others := only(from.Faults, isStall), only(from.Faults, func(e faults.Entry) bool { return !isStall(e) })
	p := from.Clone()
	p.Seed, p.Overrides, p.Reseed, p.Faults = uint64(1+d.below(100_000)), nil, nil, []faults.Entry{}
	if len(stalls) > 0 && d.below(8) > 0 {
		p.Faults, p.Quotas = append(p.Faults, strongest(stalls, d)), nil // a race needs work
	}
	for len(p.Faults)+len(others) > handful {
		i := min(d.below(len(others)), d.below(len(others))) // those near the failure are likelier to matter
		others = slices.Delete(others, i, i+1)
	}
	for _, e := range others {
		if e.After.Subject == 0 && len(p.Faults) > 0 && isStall(p.Faults[0]) {
			e.At += sim.Time(d.below(1000)) * sim.Time(grain) // into another phase of periodic work
		}
		p.Faults = append(p.Faults, e)
	}
	return p
}

// strongest is a stall at a few lines of one of several, made as wide as it can be.
func strongest(stalls []faults.Entry, d *dice) faults.Entry {
	const fewLines = 3
	f := stalls[d.below(len(stalls))].Fault.(faults.Stall)
	for f.Lines = slices.Clone(f.Lines); len(f.Lines) > fewLines; {
		i := d.below(len(f.Lines))
		f.Lines = slices.Delete(f.Lines, i, i+1)
	}
	return widest(f, stalls)
}

// widest lets a stall delay every visit for as long as any of several did, on all their servers, and throughout the run.
func widest(f faults.Stall, stalls []faults.Entry) faults.Entry {
	for _, e := range stalls {
		f.By = max(f.By, e.Fault.(faults.Stall).By)
	}
	if all := servers(stalls); len(all) > 0 {
		f.Target = faults.On(all...)
	}
	f.Always = true
	return faults.Entry{Fault: f}
}
