package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/plan/recovery"
	"distsim/internal/run"
)

// Every hunt is that of a hunt.Test. The exported methods of this file are for simctl, and not part of the API.

// test is the one that the scenario stands for, or else the scenario itself.
func (s *Scenario) test() hunt.Test { return cmp.Or[hunt.Test](s.Test, scenarioTest{scenario: s}) }

// scenarioTest adapts a scenario.
type scenarioTest struct {
	hunt.Unmeasured
	scenario *Scenario
}

func (t scenarioTest) Run(plan faults.Plan, o run.Options) (*run.Result, error) {
	return t.scenario.execute(plan, o, Options{})
}

func (t scenarioTest) RunWithoutFaults(plan faults.Plan, o run.Options) (*run.Result, error) {
	plan.Faults = []faults.Entry{}
	return t.Run(plan, o)
}

func (t scenarioTest) WithBaseline([]byte) hunt.Test { return t }

// repeatFrom is how many seeds a hunt of a scenario must have tried to repeat the first.
const repeatFrom = 20

func (scenarioTest) Traits() hunt.Traits {
	return hunt.Traits{Repeat: hunt.RepeatRule{Count: hunt.RepeatedSeeds, After: repeatFrom, AfterFailure: repeatFrom, AtEnd: true}}
}

// testReportVersion is that of the JSON of simctl test, and of shards.
const testReportVersion = 1

// Prepare sets Hunt.Simctl, and measures a test, which messages call by a label. It returns a report if the test fails
// with a saved plan or without any fault, and is not to go on with its seeds, or if it is to have no faults.
func (h *Hunt) Prepare(ctx context.Context, label string, o hunt.Options) (*HuntReport, error) {
	h.Simctl = o
	test := h.Scenario.test()
	if hunt.Begin(h.settings()).Stopped() {
		return h.sweep(ctx) // of no seed
	}
	if !test.Traits().Measured {
		return nil, nil
	}
	if o.Check != nil {
		if err := o.Check(); err != nil {
			return nil, err
		}
	}
	h.baseline = hunt.Measure(test, label, h.Keep, o.Notef)
	if o.NoFaults {
		return h.onlyWithoutFaults(ctx)
	}
	if o.OnlyMatrix && h.hasMatrix() {
		h.To, h.Simctl.CPU = h.baseline.Cost.MatrixSeeds(), hunt.CPULimit{}
	}
	if !h.baseline.DueBeforeSeeds() {
		return nil, nil
	}
	bare, err := h.withoutFaults(ctx)
	if bare == nil || h.baseline.Ends(bare.Sweep()) {
		return bare, err
	}
	o.Notef("note: %s fails without any fault; omit --keep-going to see why", label)
	return nil, nil
}

// forecast says what a range of seeds of a test will cost.
func (h *Hunt) forecast() {
	if h.baseline != nil && h.Resume == nil && h.From <= h.To && h.Simctl.Gaps == nil {
		h.Simctl.Notef("%s", h.baseline.Cost.Forecast(hunt.Scope{CPU: h.Simctl.CPU, For: h.For, Seeds: h.To - h.From + 1, Workers: h.Workers, From: h.From, Shard: h.Simctl.Shard, Prepared: h.Simctl.Prepared}))
	}
}

// mayNeedNoFault reports whether the run without faults is to follow a failure. The checks of recovery have their own.
func (h *Hunt) mayNeedNoFault(x Failure) bool {
	return x.Seed == h.From && h.baseline.DueIfFirstSeedFails() && !slices.Contains(recovery.Properties, x.Property)
}

// withoutFaults is runWithoutFaults. Its report is nil unless that fails the test.
func (h *Hunt) withoutFaults(ctx context.Context) (*HuntReport, error) {
	rep, err := h.runWithoutFaults(ctx)
	if rep == nil || !h.baseline.Fails(rep.Sweep()) {
		return nil, err
	}
	return rep, nil
}

// onlyWithoutFaults is runWithoutFaults as the whole test.
func (h *Hunt) onlyWithoutFaults(ctx context.Context) (*HuntReport, error) {
	rep, err := h.runWithoutFaults(ctx)
	if rep == nil {
		return nil, err
	}
	rep.Test.NoFaults = true
	rep.Test.WithoutFaults = h.baseline.Fails(rep.Sweep())
	if !rep.Test.WithoutFaults {
		rep.Coverage.Unserved = nil // a standby has its turn only under faults
	}
	return rep, nil
}

// runWithoutFaults is a hunt of one seed that has no faults.
func (h *Hunt) runWithoutFaults(ctx context.Context) (*HuntReport, error) {
	s := *h.Scenario
	s.Elsewhere = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if plan.Faults != nil {
			return s.Test.Run(plan, o)
		}
		return s.Test.RunWithoutFaults(plan, o)
	}
	bare := Hunt{Scenario: &s, Params: h.Params, From: 1, To: 1, Known: h.Known, Simctl: hunt.Options{Plans: h.Simctl.Plans, Known: h.Simctl.Known}}
	rep, err := bare.sweep(ctx)
	if err != nil {
		return nil, fmt.Errorf("without any fault: %w", err)
	}
	if rep.Ran == 0 {
		return nil, ctx.Err()
	}
	rep.Test.WithoutFaults = true
	if shard := h.Simctl.Shard; shard.IsValid() {
		rep.Shards = hunt.ShardRuns{{Shard: shard, From: h.From}}
	}
	return rep, nil
}

// Conclude completes the report of a test, and returns the verdict on any hunt.
func (h *Hunt) Conclude(rep *HuntReport) hunt.Reason {
	sweep := rep.Sweep()
	if rep.Test != nil || len(rep.Shards) > 0 {
		rep.Version = testReportVersion
	}
	rep.JudgeDoubts()
	if rep.Test != nil {
		h.Scenario.test().Summarize(sweep)
	}
	return sweep.Verdict()
}
