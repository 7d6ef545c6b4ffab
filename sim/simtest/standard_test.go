package simtest_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

type (
	signOfLife  struct{}
	signDue     struct{}
	takeOverDue struct{}
)

// standby is one of two servers. n1 is active, and n2 takes over if it has not heard from n1 for the
// timeout. Only a fault that lasts about as long makes both active.
type standby struct {
	timeout time.Duration
	active  bool
}

func (s *standby) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch {
	case env.ID() == sim.Server(1):
		s.active = true
		env.Send(sim.Server(2), signOfLife{})
		env.Arm(signDue{}, s.timeout/5)
	case m == takeOverDue{}:
		s.active = true
	default:
		env.Arm(takeOverDue{}, s.timeout)
	}
}

func standbys(timeout time.Duration) func(w *sim.World) {
	return func(w *sim.World) {
		for range 2 {
			w.AddServer(func() sim.Node { return &standby{timeout: timeout} })
		}
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(5 * timeout) }))
		w.AddInvariant(sim.Assert("one-active", func(w *sim.World, _ sim.NodeID) error {
			for _, id := range w.Servers() {
				if s, ok := w.Node(id).(*standby); !ok || !s.active {
					return nil
				}
			}
			return errors.New("both servers are active")
		}))
	}
}

func param(t *testing.T, plan faults.Plan, name string) time.Duration {
	t.Helper()
	text, _ := plan.Param(name)
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatalf("the parameter %s: %v", name, err)
	}
	return d
}

func TestStandardAdaptsToTheTimeouts(t *testing.T) {
	for _, timeout := range []time.Duration{5 * time.Millisecond, 150 * time.Millisecond, 5 * time.Second} {
		t.Run(fmt.Sprint(timeout), func(t *testing.T) {
			control := simtest.Standard()
			control.Faults = faults.Model{}
			o := simtest.Try(control, 1, standbys(timeout))
			if o.Failed() {
				t.Errorf("it fails without faults:\n%s", o.Report())
			}
			if got := param(t, o.Plan, "timeout"); got != timeout {
				t.Errorf("the measured timeout is %v", got)
			}
			if got := param(t, o.Plan, "latency"); got != timeout/100 {
				t.Errorf("the latency is %v", got)
			}
			failing := 0
			for seed := range uint64(20) {
				plan := faults.Plan{Version: faults.Version, Seed: seed, Params: o.Plan.Params}
				if o, err := simtest.Replay(simtest.Standard(), plan, standbys(timeout)); err != nil {
					t.Fatal(err)
				} else if o.Failed() {
					failing++
				}
			}
			if failing < 5 {
				t.Errorf("only %d of 20 seeds have a fault that outlasts the timeout", failing)
			}
		})
	}
}

// The fault phase of ten seconds is over long before n2's timer is due.
func TestFaultPhaseWaitsForLongFaults(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Adapt, cfg.Faults = false, faults.Model{Kinds: []faults.Kind{"isolate"}, Most: time.Second, Scenes: true, Patterns: true}
	build := standbys(time.Minute)
	for long, want := range map[time.Duration]bool{0: false, 3 * time.Minute: true} {
		cfg.Faults.Long = long
		found := false
		for seed := uint64(1); seed <= 200 && !found; seed++ {
			o := simtest.Try(cfg, seed, build)
			if found = o.Failed(); found {
				again, err := simtest.Replay(cfg, o.Plan, build)
				if err != nil || again.Hash() != o.Hash() || o.Result.OutsideModel != nil {
					t.Errorf("seed %d does not replay within the model: %v, %v", seed, err, o.Result.OutsideModel)
				}
			}
		}
		if found != want {
			t.Errorf("with Faults.Long of %v: a fault outlasts a timer of a minute: %t, want %t", long, found, want)
		}
	}
}

func TestStandardPausesClients(t *testing.T) {
	crashing := simtest.Standard().WithClientCrashes()
	replaced := simtest.Standard()
	replaced.Faults.Kinds = []faults.Kind{"crash"}
	own := simtest.Standard()
	own.Faults.ClientKinds = []faults.Kind{"isolate"}
	later := crashing
	later.Faults.ClientKinds = own.Faults.ClientKinds
	for name, c := range map[string]struct {
		cfg  simtest.Config
		want bool
	}{
		"by default": {simtest.Standard(), true}, "without pauses": {simtest.Standard().Without("pause"), false}, "protected": {crashing.Protect(sim.Client(1)), false},
		"with crashes only": {crashing.Without("pause"), true}, "with neither": {crashing.Without("pause", "crash"), false}, "with other kinds": {replaced, false},
		"with kinds of the test's own": {own, false}, "with crashes removed again": {crashing.Without("crash"), true}, "with kinds in place of crashes": {later, false},
	} {
		if got := slices.Contains(kindsIn(c.cfg), "stop c1"); got != c.want {
			t.Errorf("%s: a client is stopped: %t, want %t", name, got, c.want)
		}
	}
}

func TestWithoutRemovesVariants(t *testing.T) {
	for kind, variant := range map[faults.Kind]faults.Kind{"pause": "freeze", "hold": "hold_connection", "crash": "terminate"} {
		if cfg := simtest.Standard(); !cfg.Faults.Allows(variant) || cfg.Without(kind).Faults.Allows(variant) || !cfg.Without(variant).Faults.Allows(kind) {
			t.Errorf("want %s in Standard, and removed along with %s but not the reverse", variant, kind)
		}
	}
}

// A saved plan must not move to another network when the protocol's timeouts change.
func TestStandardPlanKeepsItsTimeScale(t *testing.T) {
	first := simtest.Try(simtest.Standard(), 3, standbys(time.Second))
	same, err := simtest.Replay(simtest.Standard(), first.Plan, standbys(time.Second))
	if err != nil || same.Hash() != first.Hash() {
		t.Errorf("the plan gives another run: %v", err)
	}
	changed, err := simtest.Replay(simtest.Standard(), first.Plan, standbys(time.Minute))
	if err != nil || !slices.Equal(changed.Plan.Params, first.Plan.Params) {
		t.Errorf("got %v and %v, want %v", changed, err, first.Plan.Params)
	}
	for value, want := range map[faults.Param]string{{Name: "nodes", Value: "3"}: "only latency, timeout, fault_phase", {Name: "latency", Value: "-1s"}: "must be a duration"} {
		plan := faults.Plan{Version: faults.Version, Params: []faults.Param{value}}
		if _, err := simtest.Replay(simtest.Standard(), plan, standbys(time.Second)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", value, err, want)
		}
	}
}

// kindsIn lists the faults of some seeds, each as its kind and, for a crash or pause, also with its target.
func kindsIn(cfg simtest.Config) (kinds []string) {
	for seed := range uint64(30) {
		for _, e := range simtest.Try(cfg, seed, standbys(time.Second)).Plan.Faults {
			kinds = append(kinds, string(e.Fault.Kind()))
			crash, _ := e.Fault.(faults.Crash)
			pause, _ := e.Fault.(faults.Pause)
			for _, id := range slices.Concat(crash.Target.Known(), pause.Target.Known()) {
				kinds = append(kinds, "stop "+id.String())
			}
		}
	}
	return kinds
}

func TestStandardCanBeAdjusted(t *testing.T) {
	standard := kindsIn(simtest.Standard())
	adjusted := kindsIn(simtest.Standard().Without("duplicate", "partition").Protect(sim.Server(1)).WithClockSkew(1000, time.Second))
	for kind, want := range map[string][2]bool{"duplicate": {true, false}, "partition": {true, false}, "stop n1": {true, false}, "stop n2": {true, true},
		"clock_drift": {false, true}, "clock_offset": {false, true}} {
		if got := [2]bool{slices.Contains(standard, kind), slices.Contains(adjusted, kind)}; got != want {
			t.Errorf("%s before and after: got %v, want %v", kind, got, want)
		}
	}
}

func TestStandardRejectsWrongAdjustments(t *testing.T) {
	live := simtest.Standard().Protect(sim.Server(1))
	live.Live = &simtest.Live{Servers: 1, Bound: time.Minute, Probe: func(*sim.Proc) {}}
	for want, cfg := range map[string]simtest.Config{
		"Protected lists n7, but the test has 2 servers": simtest.Standard().Protect(sim.Server(7)),
		"add it to Config.Live.Exempt":                   live,
		"clock_drift needs DriftPPM":                     simtest.Standard().WithClockSkew(-1, 0),
	} {
		if _, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version}, standbys(time.Second)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "did you mean crash?") {
			t.Errorf("got %q", got)
		}
	}()
	simtest.Standard().Without("crsh")
}
