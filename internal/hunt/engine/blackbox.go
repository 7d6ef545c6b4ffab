package engine

import (
	"errors"
	"slices"

	"distsim/internal/run"
)

// A black-box hunt counts only what needs no knowledge of the protocol's internals: the scenario's
// checker, the liveness probe, hangs and panics. The invariants still run, because their violations
// are records of the trace: the saved plan then replays with the same hash and verdicts.

var errBlackBoxElsewhere = errors.New("a black-box hunt needs a scenario of this program, not a go test")

// unscripted is the scenario with all faults generated from its model. Its expected violations may depend
// on the script or on an invariant, and its required coverage on the script, so neither is required.
func (s *Scenario) unscripted() *Scenario {
	out := *s
	out.Script, out.scripted = nil, s
	out.Declare = func(v Values) Declaration {
		d := s.Declare(v)
		if s.Script != nil {
			d.Demand = nil
		}
		d.Properties = slices.Clone(d.Properties)
		for i := range d.Properties {
			if p := &d.Properties[i]; p.Promise != Holds {
				p.Promise = Open
			}
		}
		return d
	}
	return &out
}

// withoutInvariants is a copy of a result without the properties that invariants check, and without
// comes-to-rest, which reads the state of nodes too.
func withoutInvariants(r *run.Result) *run.Result {
	out, invariants := *r, append(slices.Clip(r.World.Invariants()), run.RestProperty)
	out.Findings = slices.DeleteFunc(slices.Clone(r.Findings), func(f run.Finding) bool { return slices.Contains(invariants, f.Property) })
	out.Properties = slices.DeleteFunc(slices.Clone(r.Properties), func(p run.Property) bool { return slices.Contains(invariants, p.Name) })
	return &out
}
