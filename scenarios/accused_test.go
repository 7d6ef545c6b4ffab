package scenarios

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/sim"
)

func millis(ms int) sim.Time { return sim.Time(time.Duration(ms) * time.Millisecond) }

// Correct code is not accused of what a fault within the model did to it.
func TestFaultsAreNotBlamedOnTheSystem(t *testing.T) {
	for name, x := range map[string]struct {
		s    *Scenario
		seed uint64
		e    faults.Entry
	}{
		"a lock is granted while its client is paused, and is over when the client hears of it": {
			named("lock-fencing"), 1, faults.Entry{Fault: faults.Pause{Target: faults.On(sim.Client(1))}, At: millis(1900), For: 1400 * time.Millisecond}},
		"a participant that is down cannot learn the decision": {
			named("twopc-backup"), 2, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(3))}, At: millis(1743), For: 8 * time.Second}},
	} {
		plan := scenariotest.Seeded(x.seed)
		plan.Faults = []faults.Entry{x.e}
		r := scenariotest.MustRun(t, x.s, plan, Options{}).Report
		if r.AsDeclared == nil || !*r.AsDeclared {
			t.Errorf("%s: %s, outside the model: %q", name, r.Verdict, r.OutsideOf)
		}
	}
}

// An override that decides what neither the seed nor a fault could have brought about is outside the
// model, and one that could have been is not.
func TestOverridesOutsideTheModel(t *testing.T) {
	boot := func(kind string, value time.Duration) faults.Override {
		return faults.Override{ID: sim.Identity{Subject: sim.OfNode, Node: sim.Server(1), Name: kind, K: 1, Purpose: sim.ForValue}, Kind: sim.Value, Value: int64(value)}
	}
	sync := func(p sim.Purpose) faults.Override {
		return faults.Override{ID: sim.Identity{Subject: sim.OfSync, Node: sim.Server(1), Name: "raft/log", K: 1, Purpose: p}, Kind: sim.Chance, Value: 1}
	}
	for name, x := range map[string]struct {
		o       faults.Override
		outside string
	}{
		"a disk that fails and says so": {sync(sim.ForFailure), ""},
		"a disk that lies":              {sync(sim.ForPhantom), "override 1 (sync n1 raft/log #1 phantom: true): this never happens without a fault"},
		"a timeout that is drawn":       {boot("raft/election timeout", 200*time.Millisecond), ""},
		"a timeout that is not":         {boot("raft/election timeout", time.Millisecond), "the run samples from 150ms..290ms"},
	} {
		plan := scenariotest.Seeded(1)
		plan.Faults, plan.Overrides = []faults.Entry{}, []faults.Override{x.o}
		r := scenariotest.MustRun(t, named("raft"), plan, Options{})
		if len(r.Report.Unapplied) > 0 {
			t.Errorf("%s: not applied: %v", name, r.Report.Unapplied)
		}
		if out := r.Report.OutsideOf; (x.outside == "") != (out == "") || !strings.Contains(out, x.outside) {
			t.Errorf("%s: outside the model: %q, want %q", name, out, x.outside)
		}
	}
}
