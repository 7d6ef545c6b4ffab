package engine_test

import (
	"fmt"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/explore"
)

// Skimmed or not, an enumeration has the same cases with the same hashes.
func TestSweepSkimmedCases(t *testing.T) {
	testlevel.Costly(t)
	all := named("twopc-exhaustive").Cases.Of
	for _, f := range testlevel.Cases(t, 1, all) {
		f.Bounds.Limit = testlevel.Pick(t, 1000, 1000, f.Bounds.Limit)
		wantSameSkimmed(t, f, nil)
	}
}

func TestAllFamiliesAreSkimmed(t *testing.T) {
	for _, f := range named("twopc-exhaustive").Cases.Of {
		if !f.Bounds.Skim {
			t.Errorf("%v asks about every decision", f.Params)
		}
	}
}

func TestSkimmedCasesKeepOverrides(t *testing.T) {
	testlevel.Costly(t)
	f := named("twopc-exhaustive").Cases.Of[0]
	f.Bounds.Limit = 300
	_, lost := faults.Explored(nil, []sim.Identity{
		{Subject: sim.OfMessage, Node: sim.Server(1), Peer: sim.Server(2), Name: "twopc.Prepare", K: 1, Purpose: sim.ForLoss}})
	wantSameSkimmed(t, f, lost)
}

func wantSameSkimmed(t *testing.T, f engine.Family, overrides []faults.Override) {
	t.Helper()
	s, w := named("twopc-exhaustive"), sim.New(sim.Config{})
	plan := faults.Plan{Seed: 1, Params: planParams(f.Params), Overrides: overrides}
	f.Bounds.May = func(sim.Identity) bool { return s.Cases.May(w) }
	search := func(skim bool) (cases []string) {
		f.Bounds.Skim = skim
		explore.Run(f.Bounds, func(c *explore.Case) string {
			r := runWith(t, s, plan, run.Options{World: w, Chooser: c, Explore: c.Explore()})
			cases = append(cases, fmt.Sprint(c, r.Verdict(), r.Hash))
			return ""
		})
		return cases
	}
	if got, want := search(true), search(false); !slices.Equal(got, want) || len(want) < 30 {
		t.Errorf("%v: %d skimmed cases are not the %d others", f.Params, len(got), len(want))
	}
}

// A Chooser that agrees with the seed changes no run by coming and going, whatever the faults.
func TestSweepChooserComesAndGoes(t *testing.T) {
	s, _ := engine.Find(scenarios.All(), "raft")
	from, to := sweep.Seeds(t, testlevel.Size(2, 10), 500)
	for seed := uint64(from); seed <= uint64(to); seed++ {
		w, asked := sim.New(sim.Config{}), 0
		agrees := sim.ChooserFunc(func(id sim.Identity, _ sim.Outcomes, drawn int64) int64 {
			if asked++; w.Events()%3 != 0 {
				t.Errorf("seed %d: asked about %v in event %d", seed, id, w.Events())
			}
			return drawn
		})
		everyThird := &sim.Explore{Next: func(event uint64) uint64 { return (event + 2) / 3 * 3 }}
		got := runWith(t, s, seeded(seed), run.Options{World: w, Chooser: agrees, Explore: everyThird})
		if want := mustRun(t, s, seeded(seed), engine.Options{}).Result; got.Hash != want.Hash || asked == 0 {
			t.Fatalf("seed %d: hash %x after %d questions, and %x without a Chooser", seed, got.Hash, asked, want.Hash)
		}
	}
}
