package cli

import (
	"testing"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

// The first run of a scenario that is broken on purpose fails, or names a seed that does.
func TestEveryBrokenScenarioLeadsToItsFailure(t *testing.T) {
	testlevel.Costly(t)
	fails := func(s *scenarios.Scenario, seed uint64) bool {
		env := subject.Env{Known: scenarios.All()}
		p, err := env.Open(t.Context(), subject.Ref{Name: s.Name, Seed: seed, Drawn: true})
		if err != nil {
			t.Fatal(err)
		}
		r, err := p.Run(scenarios.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return runVerdict(r.Report).word() == verdictExpected
	}
	for _, s := range scenarios.All() {
		values, err := s.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		broken := false
		for _, p := range s.Declare(values).Properties {
			broken = broken || p.Promise == scenarios.AlwaysFails || p.Promise == scenarios.SometimesFails
		}
		seed, named := exampleSeeds[s.Name]
		if !named {
			seed = 1
		}
		if (named || broken && s.Vary == nil) && !fails(s, seed) {
			t.Errorf("%s passes seed %d; want one that fails in exampleSeeds", s.Name, seed)
		}
	}
}

func TestAnExperimentExplainsAPassAboveZero(t *testing.T) {
	testlevel.Costly(t)
	lease, _ := scenarios.Find(scenarios.All(), "raft-lease")
	for _, c := range []struct {
		seed uint64
		want bool
	}{{5, true}, {45, false}} {
		lease.Vary.Values, lease.Vary.Seeds = []string{"500000"}, 1
		r, err := lease.Experiment(t.Context(), nil, c.seed, 1, nil)
		if err != nil {
			t.Fatal(err)
		}
		if note := passNote(r); r.Threshold.From == nil || (note != "") != c.want {
			t.Errorf("seed %d: threshold %+v and the note %q, want a note: %v", c.seed, r.Threshold, note, c.want)
		}
	}
}
