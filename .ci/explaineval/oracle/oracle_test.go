package oracle

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/testdata/bugswitch"
)

const bug = 1

type (
	tick  struct{}
	other struct{}
	note  struct{ N int }
)

// ticker calls a function in each of five steps, which are numbered from 1; the boot is step 0.
type ticker struct {
	n      int
	onTick func(t *ticker, env *sim.Env)

	value, onlyPatched int
	table              map[string]*int
	later              func() int
}

func (t *ticker) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m == (tick{}) {
		t.n++
		t.onTick(t, env)
	}
	if (m == tick{} || m == sim.Boot{}) && t.n < 5 {
		env.Arm(tick{}, time.Millisecond)
	}
}

// pick is a switch that every step reaches, and that matters only in some.
func pick[T any](matters bool, patched, original T) T {
	if bugswitch.On(bug) && matters {
		return patched
	}
	return original
}

func stepsOf(s Subject, build func() sim.Node) ([]Step, error) {
	bugswitch.Bug = bug
	system := &run.System{World: sim.Config{Disk: sim.DiskConfig{Sync: sim.Fixed(time.Second)}},
		MinChaos: 10 * time.Millisecond, Chaos: 10 * time.Millisecond, Quiet: time.Millisecond,
		Build: func(s *run.Setup) { s.World.AddServer(build) }}
	s.Until, s.Run = 1000, func(o run.Options) (*run.Result, error) {
		return system.Run(faults.Plan{Version: faults.Version, Faults: []faults.Entry{}}, o)
	}
	return Steps(s)
}

// wantFaulty takes the times of the faulty steps in milliseconds.
func wantFaulty(t *testing.T, s Subject, build func() sim.Node, want ...int) {
	t.Helper()
	steps, err := stepsOf(s, build)
	if err != nil {
		t.Fatal(err)
	}
	var got []int
	for _, s := range steps {
		if s.Faulty {
			got = append(got, int(time.Duration(s.At)/time.Millisecond))
		}
	}
	if len(steps) < 3 || !slices.Equal(got, want) {
		t.Errorf("faulty steps: got %v of %d, want %v", got, len(steps), want)
	}
}

func TestStepsWithAnotherResultAreFaulty(t *testing.T) {
	onlyPatched := Subject{Fields: []string{".ci/explaineval/oracle.ticker.onlyPatched"}}
	closure := func(t *ticker, env *sim.Env) {
		if t.n == 2 {
			t.later = pick(true, func() int { return 1 }, func() int { return 2 })
		} else if t.n == 4 {
			t.value = t.later()
		}
	}
	for _, c := range []struct {
		name    string
		subject Subject
		onTick  func(t *ticker, env *sim.Env)
		want    []int
	}{
		{"no effect", Subject{}, func(t *ticker, _ *sim.Env) { t.value += pick(false, 1, 2) }, nil},
		{"state", Subject{}, func(t *ticker, _ *sim.Env) { t.value += pick(t.n%2 == 0, 1, 2) }, []int{2, 4}},
		{"deep state", Subject{}, func(t *ticker, _ *sim.Env) {
			t.table = map[string]*int{"a": new(0), "b": new(pick(t.n == 3, 1, 2)), "c": nil}
		}, []int{3}},
		{"payload", Subject{}, func(t *ticker, env *sim.Env) { env.Send(env.ID(), note{pick(t.n == 3, 1, 2)}) }, []int{3}},
		{"held message", Subject{}, func(t *ticker, env *sim.Env) {
			_, _ = env.File("f").Append([]byte{0}), env.File("f").Sync()
			pick(t.n == 3, env.SendNow, env.Send)(env.ID(), note{})
		}, []int{3}},
		{"written bytes", Subject{}, func(t *ticker, env *sim.Env) { _ = env.File("f").Append([]byte{pick[byte](t.n == 3, 1, 2)}) }, []int{3}},
		{"sync", Subject{}, func(t *ticker, env *sim.Env) {
			if _ = env.File("f").Append([]byte{0}); pick(t.n == 3, false, true) {
				_ = env.File("f").Sync()
			}
		}, []int{3}},
		{"timer", Subject{}, func(t *ticker, env *sim.Env) { env.Arm(other{}, pick(t.n == 3, time.Hour, time.Minute)) }, []int{3}},
		{"panic", Subject{}, func(t *ticker, _ *sim.Env) {
			if pick(t.n == 3, true, false) {
				panic("bug")
			}
		}, []int{3}},
		{"coverage point", Subject{}, func(t *ticker, env *sim.Env) {
			if pick(true, false, true) {
				env.Reached("here")
			}
		}, nil},
		{"field of the patch", onlyPatched, func(t *ticker, _ *sim.Env) {
			t.onlyPatched = pick(true, t.n, 0)
			t.value = pick(t.n == 4, t.onlyPatched, 0)
		}, []int{4}},
		{"captured variable", Subject{}, closure, []int{2}},
		{"patched closure", Subject{Closures: true}, closure, []int{4}},
	} {
		t.Run(c.name, func(t *testing.T) {
			wantFaulty(t, c.subject, func() sim.Node { return &ticker{onTick: c.onTick} }, c.want...)
		})
	}
}

func TestDecisiveStepsCureTheRunAlone(t *testing.T) {
	var node *ticker
	build := func() sim.Node {
		node = &ticker{onTick: func(t *ticker, _ *sim.Env) { t.value += pick(t.n%2 == 0, t.n, 0) }}
		return node
	}
	for tolerated, want := range map[int][]uint64{2: {4}, 0: {2, 4}} { // no single step cures the second run
		steps, err := stepsOf(Subject{IsCured: func(*run.Result) bool { return node.value <= tolerated }}, build)
		var got []uint64
		for i, s := range steps {
			if s.Decisive {
				got = append(got, uint64(i))
			}
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("with a sum of at most %d: got the steps %v and the error %v, want %v", tolerated, got, err, want)
		}
	}
}

func TestConstructorBelongsToTheBoot(t *testing.T) {
	wantFaulty(t, Subject{}, func() sim.Node { return &ticker{value: pick(true, 1, 2), onTick: func(*ticker, *sim.Env) {}} }, 0)
}

func TestSuspendedCallIsFaultyWhereItActs(t *testing.T) {
	wantFaulty(t, Subject{}, sim.Go(func(p *sim.Proc) {
		p.Sleep(time.Millisecond)
		n := pick(true, 1, 2)
		defer bugswitch.Exit(bugswitch.Enter())
		p.Sleep(time.Millisecond)
		p.Sleep(time.Millisecond)
		p.Send(p.ID(), note{n})
	}), 3)
}

func TestNondeterministicStateIsAnError(t *testing.T) {
	runs := 0
	_, err := stepsOf(Subject{}, func() sim.Node {
		runs++
		return &ticker{value: runs, onTick: func(*ticker, *sim.Env) {}}
	})
	if err == nil || !strings.Contains(err.Error(), "differ") {
		t.Errorf("got %v, want an error about runs that differ", err)
	}
}
