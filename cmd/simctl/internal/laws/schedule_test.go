//go:build linux

package laws

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/schedule"
	"distsim/internal/report/cause"
	"distsim/sim"
	"distsim/sim/simtest"
)

// seedsWith returns the first seeds of a kind of test that have a theme.
func seedsWith(kind schedule.Kind, theme schedule.Theme, n int) (seeds []int) {
	for seed := 1; len(seeds) < n; seed++ {
		if (schedule.Test{Kind: kind}).Recipe(uint64(seed)).Theme == theme {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// The sequence for replicas restarts all servers that the model lets it, and stays inside the model. Its plan replays.
func TestSweepASequenceStaysInsideTheModel(t *testing.T) {
	sweep.Only(t)
	for _, c := range []struct {
		setting
		restarted int
	}{
		{standard, 3},
		{setting{name: "protected", apply: func(c simtest.Config) simtest.Config { return c.Protect(sim.Server(1)) }}, 2},
		{setting{name: "one down", apply: func(c simtest.Config) simtest.Config {
			c.Faults.MaxDown = 1
			return c
		}}, 3},
		{setting{name: "only crashes", apply: func(c simtest.Config) simtest.Config {
			c.Faults.Kinds = []faults.Kind{"crash"}
			return c
		}}, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := inGo("quorum", quorum)
			test := s.openWith(t, c.setting)
			kind := schedule.Consensus
			if !c.apply(simtest.Standard()).Faults.Allows("partition") {
				kind = schedule.Replicas
			}
			for _, seed := range seedsWith(kind, schedule.AbsentMember, testlevel.Pick(t, 3, 3, 30)) {
				r := mustRun(t, test, seeded(seed))
				replay := mustRun(t, test, saved(t, cause.Recorded(r)))
				if len(r.Findings) > 0 || replay.Hash != r.Hash || replay.OutsideModel != nil {
					t.Errorf("seed %d has the causes %q and the hash %x; its plan has %x; outside the model: %v",
						seed, causesOf(r), r.Hash, replay.Hash, replay.OutsideModel)
				}
				if got := crashed(r.Plan); len(got) != c.restarted {
					t.Errorf("seed %d crashes %v, want %d servers", seed, got, c.restarted)
				}
			}
		})
	}
}

// crashed lists the nodes that the crashes of a plan name, each once.
func crashed(plan faults.Plan) (nodes []sim.NodeID) {
	for _, e := range plan.Faults {
		if crash, ok := e.Fault.(faults.Crash); ok {
			nodes = append(nodes, crash.Target.Known()...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// A run names its recipe. A PASS names those that the test allows and no seed has reached.
func TestASummaryNamesTheRecipes(t *testing.T) {
	s := inGo("tickets", tickets)
	test := s.openWith(t, setting{name: "no pauses", apply: func(c simtest.Config) simtest.Config { return c.Without("pause") }})
	for seed, want := range map[int]string{3: "resets", 7: "random patterns"} {
		if got := hunted(t, test, seed, seed).Sweep().Summary().Lines()[0]; got != "recipe      "+want {
			t.Errorf("the summary of seed %d begins with %q, want the recipe %q", seed, got, want)
		}
	}
	untested := strings.Join(hunted(t, test, 1, 3).Test.NotTested, "\n")
	_, names, _ := strings.Cut(untested, "the recipes of other seeds: ")
	names, _, _ = strings.Cut(names, "\n")
	unreached := strings.Split(names, ", ")
	for name, want := range map[string]bool{"slow disks": true, "episodes with resets": true, "resets": false, "pauses": false} {
		if got := slices.Contains(unreached, name); got != want {
			t.Errorf("%q is listed: %t, want %t:\n%s", name, got, want, untested)
		}
	}
}
