package simtest

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/weaken"
	"distsim/internal/run"
	"distsim/sim"
)

// pingers ask a server ten times; impatient ones do not bear to wait for an answer in vain.
func pingers(impatient bool) (Config, func(w *sim.World)) {
	var lost bool
	cfg := Config{Seeds: 3, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Chaos: time.Second,
		Check: func(*sim.World) error {
			if lost && impatient {
				return errors.New("no answer")
			}
			return nil
		}}
	return cfg, func(w *sim.World) {
		lost = false
		w.AddServer(func() sim.Node { return echo{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 10 {
				if _, ok := sim.Call[ping](p, sim.Server(1), ping{}, 20*time.Millisecond); !ok {
					lost = true
				}
			}
		}))
	}
}

type (
	ping struct{}
	echo struct{}
)

func (echo) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(ping); ok {
		env.Reply(env.ReplyTo(), ping{})
	}
}

func TestWantFailsForWhatNobodyNotices(t *testing.T) {
	for _, impatient := range []bool{false, true} {
		cfg, build := pingers(impatient)
		rec := &recorder{}
		w := Weaken(t, cfg, build)
		w.t = rec
		w.Want("lost-messages")
		if rec.failed == impatient {
			t.Errorf("impatient %t: %v", impatient, rec)
		}
		w.Want("lost-mesages")
		if !strings.Contains(rec.String(), `unknown weakening "lost-mesages"; this test has lost-messages`) {
			t.Errorf("a misspelt name: %v", rec)
		}
	}
}

// Own weakenings need something that takes a guarantee away, and names.
func TestEmptyWeakening(t *testing.T) {
	cfg, build := pingers(false)
	if _, err := cfg.complete().weakened(build, []Weakening{{Name: "nothing"}}); err == nil || !strings.Contains(err.Error(), `"nothing" needs a name, and a Build`) {
		t.Errorf("got %v", err)
	}
}

// A test of a scenario has the weakenings that the scenario lists.
func TestWeakeningsOfDefinition(t *testing.T) {
	cfg, build := pingers(false)
	system, _, err := cfg.complete().system(faults.Plan{}, build)
	if err != nil {
		t.Fatal(err)
	}
	test, err := Config{System: listing{system}, Seeds: 1}.complete().weakened(nil, nil)
	if err != nil || len(test.Weakenings) != 1 || test.Weakenings[0].Name != "own" {
		t.Fatalf("got %v, %v", test, err)
	}
	test.From, test.To = 1, 1
	if r, err := test.Run(context.Background()); err != nil || r.Ran != 1 {
		t.Errorf("got %v, %v", r, err)
	}
}

func TestWeakenedRunsHaveTheLimitOfHangs(t *testing.T) {
	cfg, build := pingers(false)
	cfg.Hang = -1
	test, err := cfg.complete().weakened(build, nil)
	if err != nil || test.Options.Hang != cfg.Hang {
		t.Errorf("got %+v and the error %v, want runs without a limit", test, err)
	}
}

// listing is a definition with a weakening.
type listing struct{ system *run.System }

func (l listing) System([]faults.Param) (*run.System, []faults.Param, error) {
	return l.system, nil, nil
}

func (l listing) Weakenings([]faults.Param) ([]weaken.Weakening, error) {
	return []weaken.Weakening{{Name: "own", System: l.system}}, nil
}

func TestALimitOfCPUTimeGivesWeakenNoMoreSeeds(t *testing.T) {
	t.Setenv("SIM_CPU_TIME", "1h")
	cfg, build := pingers(false)
	cfg.Seeds = 2
	if ran := Weaken(t, cfg, build).Report.Ran; ran != 2 {
		t.Errorf("%d seeds ran, want 2", ran)
	}
}

func TestTheFirstShardWeakensWithAllSeeds(t *testing.T) {
	t.Setenv("SIM_SHARD", "1/4")
	cfg, build := pingers(false)
	for _, seeds := range []string{"0-3", "10-13"} {
		t.Setenv("SIM_SEEDS", seeds)
		if ran := Weaken(t, cfg, build).Report.Ran; ran != 4 {
			t.Errorf("%d of the seeds %s ran, want 4", ran, seeds)
		}
	}
}

func TestFewSeedsDoNotDecideThatAWeakeningIsMissed(t *testing.T) {
	t.Setenv("SIM_SEED", "1")
	cfg, build := pingers(false)
	cfg.Seeds = 4
	late := Weakening{Name: "late", Build: func(w *sim.World) {
		build(w)
		if w.Seed() == 4 {
			w.AddClient(sim.Go(func(*sim.Proc) { panic("detected") }))
		}
	}}
	Weaken(t, cfg, build, late).Want("late")
}
