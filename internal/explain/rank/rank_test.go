package rank

import (
	"errors"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

type update struct{ Version int }

// replica takes every update, also one that a newer one has overtaken. It has no View.
type replica struct {
	version int
	beats   int
}

type beat struct{}

func (r *replica) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case update:
		r.version = m.Version
	case sim.Boot, beat:
		r.beats++
		env.Arm(beat{}, 4*time.Millisecond)
	}
}

const updates = 8

// subject fails at its end, long after the faulty step, if the last two updates were swapped.
func subject() reduce.Subject {
	system := &run.System{
		World:    sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 9*time.Millisecond)}},
		MinChaos: 100 * time.Millisecond, Chaos: 100 * time.Millisecond,
		Build: func(s *run.Setup) {
			n1 := s.World.AddServer(func() sim.Node { return &replica{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				for v := 1; v <= updates; v++ {
					p.Send(n1, update{v})
					p.Sleep(6 * time.Millisecond)
				}
			}))
			s.Check = func() error {
				if s.World.Node(n1).(*replica).version != updates {
					return errors.New("the replica is behind")
				}
				return nil
			}
		},
	}
	return reduce.Subject{Run: system.Run}
}

// firstPlan is that of the first seed that fails, or passes.
func firstPlan(t *testing.T, failing bool) faults.Plan {
	t.Helper()
	for seed := uint64(1); seed < 1000; seed++ {
		r, err := subject().Run(faults.Plan{Version: faults.Version, Seed: seed, Faults: []faults.Entry{}}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict().Broken() == failing {
			return r.Plan
		}
	}
	t.Fatal("no such seed")
	return faults.Plan{}
}

func options() Options {
	return Options{Property: "check", Budget: 1_000_000, Longest: 25_000, Stop: func() bool { return false }}
}

func TestTheStepThatGoesBackIsFirst(t *testing.T) {
	ranked, ok := Rank(subject(), firstPlan(t, true), options())
	if !ok || len(ranked) == 0 {
		t.Fatalf("got %v, %t", ranked, ok)
	}
	first := ranked[0]
	if want := []string{"version 8 → 7"}; !reflect.DeepEqual(first.Changes, want) || !strings.Contains(first.Reason, "ersion") {
		t.Errorf("got %+v, want the step with %v", first, want)
	}
	if f, o := first.Failing, first.Ordinary; f.Of < 10 || f.With != f.Of || o.Of < 1000 || 10*o.With > o.Of {
		t.Errorf("got %+v, want a pattern that all failing runs have, and few ordinary steps", first)
	}
	for _, s := range ranked {
		if strings.Contains(s.Reason, "beats") && 2*s.Passing.With > s.Passing.Of && 3*s.Ordinary.With > s.Ordinary.Of {
			t.Errorf("a step that passing runs have too is called unusual: %+v", s)
		}
	}
}

func TestTheSamePlanGivesTheSameSteps(t *testing.T) {
	plan := firstPlan(t, true)
	first, _ := Rank(subject(), plan, options())
	if again, _ := Rank(subject(), plan, options()); !reflect.DeepEqual(first, again) {
		t.Errorf("first %+v\nthen %+v", first, again)
	}
}

func TestNoResult(t *testing.T) {
	stopped, small := options(), options()
	calls := 0
	stopped.Stop = func() bool { calls++; return calls > 20 }
	small.Longest = 10
	for name, c := range map[string]struct {
		failing bool
		o       Options
	}{"the plan passes": {false, options()}, "stopped": {true, stopped}, "the run is too long": {true, small}} {
		if ranked, ok := Rank(subject(), firstPlan(t, c.failing), c.o); ok {
			t.Errorf("%s: got %+v", name, ranked)
		}
	}
}

// The budget bounds the work, however many runs the limits on their number would allow.
func TestBudget(t *testing.T) {
	s, o, records := subject(), options(), uint64(0)
	o.Budget = 100_000
	counted := reduce.Subject{Run: func(p faults.Plan, opt run.Options) (*run.Result, error) {
		r, err := s.Run(p, opt)
		records += r.Trace.Len + workPerRun
		return r, err
	}}
	if _, ok := Rank(counted, firstPlan(t, true), o); !ok || records > o.Budget {
		t.Errorf("got %t after %d records, want a result within %d", ok, records, o.Budget)
	}
}

func TestLog2(t *testing.T) {
	for x := 1; x < 1<<30; x += 1 + x/7 {
		if got, want := log2(x), 100*math.Log2(float64(x)); math.Abs(float64(got)-want) > 1.2 {
			t.Fatalf("log2(%d) = %d, want %.1f", x, got, want)
		}
	}
}
