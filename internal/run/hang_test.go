package run_test

import (
	"errors"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// places are where code under test can go wrong.
var places = []string{"node", "proc", "invariant", "judge", "check", "specification"}

// rude is a node that answers nothing and does something else instead.
type rude struct{ deed func() }

func (r rude) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(next); ok {
		r.deed()
	}
}

// misbehaving is the counter, where code in one of the places does something at the third request
// or after the run.
func misbehaving(place string, deed func()) *run.System {
	s := counting()
	s.Declared, s.Progress = nil, nil
	build := s.Build
	s.Build = func(setup *run.Setup) {
		w := setup.World
		if place == "node" {
			w.AddServer(func() sim.Node { return rude{deed} })
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(20 * ms); p.Send(sim.Server(1), next{}); p.Sleep(20 * ms) }))
			return
		}
		build(setup)
		switch place {
		case "proc":
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(20 * ms); deed() }))
		case "invariant":
			w.AddInvariant(sim.Assert("curious", func(w *sim.World, _ sim.NodeID) error {
				if w.Now() > sim.Time(20*ms) {
					deed()
				}
				return nil
			}))
		case "judge":
			setup.Judge = func() ([]checker.Result, error) { deed(); return nil, nil }
		case "check":
			setup.Check = func() error { deed(); return nil }
		case "specification":
			setup.Judge = func() ([]checker.Result, error) { return checker.Linearizable(w.History(), specified(deed), 0) }
		}
	}
	return s
}

// specified is a specification that does something in its step.
func specified(deed func()) checker.Spec[int64, any, any] {
	return checker.Spec[int64, any, any]{Name: "counter", Init: func() int64 { return 0 },
		Step: func(n int64, _, _ any, _ bool) (int64, bool) { deed(); return n, true }}
}

func findingOn(r *run.Result, property string) *run.Finding {
	if i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == property }); i >= 0 {
		return &r.Findings[i]
	}
	return nil
}

// loseTemper and leave are what stacks have to name.
func loseTemper() { panic("enough") }

func leave() { runtime.Goexit() }

// A panic, and the end of a goroutine as t.Fatal brings it, are violations of that run alone.
func TestPanicsAndExits(t *testing.T) {
	for _, place := range places {
		for name, deed := range map[string]func(){"loseTemper": loseTemper, "leave": leave} {
			r := mustRun(t, misbehaving(place, deed), plan(), run.Options{})
			f := findingOn(r, "panic")
			if f == nil || !strings.Contains(f.Stack, "run_test."+name) {
				t.Errorf("%s in a %s: got %+v, want a panic with its stack", name, place, f)
			}
			if place == "node" && f != nil && (len(f.Nodes) != 1 || f.Nodes[0] != sim.Server(1) || f.At < sim.Time(20*ms)) {
				t.Errorf("%s in a node: on %v at %v", name, f.Nodes, f.At)
			}
		}
	}
	s := counting()
	s.Build = func(*run.Setup) { leave() }
	if _, err := s.Run(plan(), run.Options{}); err == nil || !strings.Contains(err.Error(), "builds the world of seed 1") {
		t.Errorf("a build that ends its goroutine: %v", err)
	}
	s.Build = func(*run.Setup) { loseTemper() }
	if _, err := s.Run(plan(), run.Options{}); err == nil || !strings.Contains(err.Error(), "run_test.loseTemper") {
		t.Errorf("a build that panics: %v", err)
	}
}

// stuck is code that does not return before the test is over. The watchdog looks once it is entered.
type stuck struct {
	look  chan time.Time
	over  chan struct{}
	ended atomic.Bool // likewise
}

func newStuck(t *testing.T) *stuck {
	s := &stuck{look: make(chan time.Time), over: make(chan struct{})}
	t.Cleanup(func() {
		s.ended.Store(true)
		close(s.over)
	})
	return s
}

// watched lets the watchdog look until it has seen enough. A timer does that: a goroutine that the stuck code
// started could be taken for what hangs.
func (s *stuck) watched() {
	time.AfterFunc(0, func() {
		for range run.InVain {
			s.look <- time.Time{}
		}
	})
}

func (s *stuck) loop() {
	s.watched()
	for !s.ended.Load() {
	}
}

func (s *stuck) wait() {
	s.watched()
	<-s.over
}

// Code that does not return is the property hang of its run, which tells where, and is the same
// when the plan runs again.
func TestHangs(t *testing.T) {
	for i, place := range places {
		t.Run(place, func(t *testing.T) {
			s := newStuck(t)
			deed, name := s.loop, "(*stuck).loop"
			if i%2 == 1 {
				deed, name = s.wait, "(*stuck).wait"
			}
			r, err := misbehaving(place, deed).RunWatched(plan(), s.look)
			if err != nil {
				t.Fatal(err)
			}
			f := findingOn(r, run.HangProperty)
			if f == nil || !strings.Contains(f.Stack, name) || r.Verdict() != checker.Violated || !hanglimit.Reached(f.Property, f.Detail) {
				t.Fatalf("got %+v, want a hang with its stack", f)
			}
			if place == "node" {
				again := newStuck(t)
				replayed, err := misbehaving(place, again.wait).RunWatched(r.Recorded(), again.look)
				if err != nil || replayed.Hash != r.Hash || replayed.Findings[0].Detail != f.Detail {
					t.Errorf("replayed: %v, %+v", err, replayed)
				}
				if len(f.Nodes) != 1 || f.Nodes[0] != sim.Server(1) || !strings.Contains(f.Detail, "the step of n1 in event 4 ") || len(r.Trace.Records()) == 0 {
					t.Errorf("got %+v", f)
				}
			}
		})
	}
	s := newStuck(t)
	building := counting()
	building.Build = func(*run.Setup) { s.wait() }
	if _, err := building.RunWatched(plan(), s.look); err == nil || !strings.Contains(err.Error(), "(*stuck).wait") {
		t.Errorf("a build that hangs: %v", err)
	}
}

// A step that ends within its limit in one run and not in the next is no evidence against determinism.
func TestASlowRerunIsTrouble(t *testing.T) {
	quick := func(opt run.Options) (*run.Result, error) { return misbehaving("node", func() {}).Run(plan(), opt) }
	slow := func(run.Options) (*run.Result, error) {
		s := newStuck(t)
		return misbehaving("node", s.wait).RunWatched(plan(), s.look)
	}
	first := mustRun(t, misbehaving("node", func() {}), plan(), run.Options{})
	hung, err := slow(run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, retraced := run.Retrace(first, slow, false)
	_, _, slower := run.Repeat(first, slow)
	_, _, quicker := run.Repeat(hung, quick)
	for i, err := range []error{retraced, slower, quicker} {
		if !errors.As(err, new(guests.Trouble)) || !strings.Contains(err.Error(), "SIM_HANG") {
			t.Errorf("case %d: got %v, want trouble that names the setting", i, err)
		}
	}
}

// The event before a second boot is no step of a node.
func TestHangInARestartKeepsItsTrace(t *testing.T) {
	s, system := newStuck(t), misbehaving("node", nil)
	system.Build = func(setup *run.Setup) {
		w := setup.World
		w.AddServer(sim.Go(func(p *sim.Proc) {
			if p.Incarnation() > 1 {
				s.wait()
			}
			p.Sleep(time.Hour)
		}))
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(50 * ms) }))
	}
	crashed := plan()
	crashed.Faults = []faults.Entry{{At: sim.Time(10 * ms), For: 10 * ms, Fault: faults.Crash{Target: faults.On(sim.Server(1))}}}
	r, err := system.RunWatched(crashed, s.look)
	if err != nil {
		t.Fatal(err)
	}
	restarts := slices.ContainsFunc(r.Trace.Records(), func(x sim.Record) bool { return x.Kind == sim.KindRestart })
	if f := findingOn(r, run.HangProperty); f == nil || f.At != sim.Time(20*ms) || !restarts {
		t.Errorf("got %+v after %d records, want a hang after the restart at 20ms", f, r.Trace.Len)
	}
}

// A judge that searches for long does not hang.
func TestSearchesDoNotHang(t *testing.T) {
	// Whatever the order of the others, there is no place for the last answer.
	ops := make([]history.Op, 12)
	for i := range ops {
		ops[i] = history.Op{ID: history.ID{Client: i + 1, N: 1}, Process: i + 1, Invoked: uint64(i + 1), Returned: uint64(100 + i),
			Outcome: history.OK, Input: int64(i), Output: int64(i)}
	}
	look, steps := make(chan time.Time), 0
	ordered := checker.Spec[int64, int64, int64]{Name: "order", Init: func() int64 { return 0 }, Hash: func(s int64) uint64 { return uint64(s) },
		Step: func(s, in, _ int64, _ bool) (int64, bool) {
			if steps++; steps%500 == 0 {
				look <- time.Time{}
			}
			return s*31 + in, in != 11
		}}
	s := counting()
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Judge = func() ([]checker.Result, error) { return checker.Linearizable(ops, ordered, 8000) }
	}
	r, err := s.RunWatched(plan(), look)
	if err != nil || findingOn(r, run.HangProperty) != nil || steps < 8000 {
		t.Errorf("after %d steps: %v, %v", steps, err, r)
	}
}
