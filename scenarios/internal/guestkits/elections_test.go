package guestkits

import (
	"errors"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// overUDP shows no state, and its traffic does not look like that of a leader. A shorter bound makes a stall cheap.
func overUDP(t *testing.T, bug string) (simtest.Config, func(*sim.World)) {
	r := raftOf(t, bug, guest.State{}, "udp")
	cfg := r.Config()
	cfg.Live.Bound = 10 * time.Second
	return cfg, r.Build
}

func violates(o *simtest.Outcome, property string) bool {
	return o.Failed() && o.Findings[0].Property == property
}

func TestTheFirstSeedIsolatesALeaderWithoutState(t *testing.T) {
	cfg, build := overUDP(t, "stale-read")
	if o := try(t, cfg, 1, build); !violates(o, "linearizable") {
		t.Errorf("got %v with the recipe %v, want a stale read", o.Findings, o.Result.Coverage.Recipes)
	}
}

// divergingSeeds are the first that have diverging logs.
func divergingSeeds(n int) (seeds []int) {
	test := schedule.Test{Kind: schedule.Consensus, Live: true}
	for seed := 1; len(seeds) < n; seed++ {
		if test.Recipe(uint64(seed)).Theme == schedule.DivergingLogs {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// A voter that refuses every shorter log elects nobody together with a server whose log is shorter and newer.
func TestAMajorityWithDivergingLogsMustElect(t *testing.T) {
	cfg, build := overUDP(t, "no-shorter-log")
	seed := divergingSeeds(1)[0]
	stalled := try(t, cfg, seed, build)
	if !violates(stalled, "progress") {
		t.Fatalf("got %v, want a liveness violation", stalled.Findings)
	}

	// With a violation of safety too, nobody asks whether the answer is only late.
	unsafe := try(t, cfg, seed, withViolation(build))
	if got, whole := unsafe.Result.Work(), stalled.Result.Work(); len(unsafe.Findings) != 2 || got > whole/2 {
		t.Errorf("got %v for %d of work, want both violations for less than half of %d", unsafe.Findings, got, whole)
	}
}

func withViolation(build func(*sim.World)) func(*sim.World) {
	return func(w *sim.World) {
		build(w)
		w.AddInvariant(sim.Assert("idle", func(w *sim.World, _ sim.NodeID) error {
			if w.Invoked() > 0 {
				return errors.New("a client has begun")
			}
			return nil
		}))
	}
}

func TestEachBareMajorityOfACorrectRaftServes(t *testing.T) {
	cfg, build := overUDP(t, "")
	for _, seed := range divergingSeeds(3) {
		o := try(t, cfg, seed, build)
		var away, last []sim.NodeID
		for _, e := range o.Plan.Faults {
			if cut, ok := e.Fault.(faults.Partition); ok {
				last = cut.Groups[0]
				if len(cut.Groups) == 2 && !slices.Contains(away, last[0]) {
					away = append(away, last[0])
				}
			}
		}
		if o.Failed() || len(away) != 3 || !slices.Equal(o.Result.Liveness.Stopped, last) {
			t.Errorf("seed %d has %v, and leaves out %v; want no violation, each server, and in the end %v:\n%+v", seed, o.Findings, away, last, o.Result.Liveness)
		}
		again, err := simtest.Replay(cfg, o.Plan, build)
		if err != nil || again.Result.Hash != o.Result.Hash || again.Result.OutsideModel != nil {
			t.Errorf("the plan of seed %d gives another run, or is outside the model: %v", seed, err)
		}
	}
}
