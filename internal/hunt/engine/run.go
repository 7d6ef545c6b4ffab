package engine

import (
	"fmt"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/lookahead"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/plan/matrix"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/explore"
)

// Options are what a run records beside its hash.
type Options struct {
	Records     bool // keep the trace, for transcripts and explanations
	Fingerprint bool // hash payloads and views too
	FreezeCheck bool // report messages changed after they were sent
	Fields      bool // see run.Options
	Display     bool // likewise

	// Drawn draws faults as hunts of simctl do (faults.Model.Thorough): other ones than the seed
	// has otherwise, and more that strike.
	Drawn bool

	// MaxRecords ends the run, undecided, after about this many records; 0: no limit.
	MaxRecords uint64

	Break *sim.Breakpoint // see run.Options

	Shortcuts run.Shortcuts     // they are not part of the API
	Repeats   *lookahead.Record // see run.Options; it is not part of the API

	witnesses *witness.Record // see run.Options
	cells     matrix.Control  // likewise
	explored  *explore.Case   // decides beside the seed, if set
	listed    bool            // list in the plan what the clients asked
	blackBox  bool            // see Hunt.BlackBox
}

// Run is a finished run: its report, the world it left (read only) and the plan
// that repeats it.
type Run struct {
	Report *Report
	World  *sim.World
	Plan   faults.Plan // with faults listed and their targets resolved
	Result *run.Result // all that it showed
}

// Run executes a plan. An error means that the plan does not fit the scenario;
// whatever happens inside the run is in the report.
func (s *Scenario) Run(plan faults.Plan, opt Options) (*Run, error) {
	run, err := s.runIn(nil, plan, opt)
	if err != nil {
		return nil, err
	}
	s.excuseEdits(plan, run)
	run.Report.Replay = s.replayOf(plan, run.Report)
	return run, nil
}

// runIn is Run in a world of the caller's, which it resets; nil: a new one.
func (s *Scenario) runIn(w *sim.World, plan faults.Plan, opt Options) (*Run, error) {
	result, err := s.resultIn(w, plan, opt)
	if err != nil {
		return nil, err
	}
	result = cause.AsRecorded(result)
	reported := result
	if opt.blackBox {
		reported = withoutInvariants(result)
	}
	return &Run{Report: reportOf(reported), World: result.World, Plan: result.Plan, Result: result}, nil
}

// resultIn is runIn without the report.
func (s *Scenario) resultIn(w *sim.World, plan faults.Plan, opt Options) (*run.Result, error) {
	o := run.Options{World: w, Shortcuts: opt.Shortcuts, Repeats: opt.Repeats, Records: opt.Records, Fingerprint: opt.Fingerprint, FreezeCheck: opt.FreezeCheck, ListOperations: opt.listed,
		Cells: opt.cells, MaxRecords: opt.MaxRecords, Break: opt.Break, Fields: opt.Fields, Display: opt.Display, Witnesses: opt.witnesses}
	if c := opt.explored; c != nil {
		o.Chooser, o.Explore = c, c.Explore()
	}
	return s.execute(plan, o, opt)
}

// execute runs a plan here or elsewhere. Of opt, it reads only how a hunt generates faults.
func (s *Scenario) execute(plan faults.Plan, o run.Options, opt Options) (*run.Result, error) {
	o.Accept = s.accepted
	plan.Scenario, o.Budget, o.Hang = s.Name, s.Budget, s.Hang
	if s.Elsewhere != nil {
		return s.Elsewhere(plan, o)
	}
	if opt.blackBox {
		s = s.unscripted()
	}
	return s.here(plan, o, opt.Drawn)
}

// here executes a plan in this process.
func (s *Scenario) here(plan faults.Plan, opt run.Options, thorough bool) (*run.Result, error) {
	system, params, err := s.System(plan.Params)
	if err != nil {
		return nil, err
	}
	plan.Params, opt.Thorough = params, opt.Thorough || thorough
	result, err := system.Run(plan, opt)
	if err != nil {
		return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	return result, nil
}

// System is the scenario with some parameters: what package run executes, and what a go
// test can run (simtest.Config.System). The parameters are returned with those that were left out.
func (s *Scenario) System(given []faults.Param) (*run.System, []faults.Param, error) {
	values, err := s.Resolve(paramsOf(given))
	if err != nil {
		return nil, nil, err
	}
	decl := s.Declare(values)
	var world sim.Config
	if s.Config != nil {
		world = s.Config(values)
	}
	system := &run.System{
		World: world, Build: func(setup *run.Setup) { s.build(setup, values, decl.Live) },
		Operations: s.Operations, NeverChosen: s.NeverChosen,
		Accepts: func(plan *faults.Plan) error { return s.checkOperations(plan, values) },
		Model:   decl.Model, MinChaos: decl.Least, Chaos: decl.Chaos, Quiet: decl.Quiet, Marks: decl.Marks, Demand: decl.Demand,
		Accept: decl.Accept, Outages: decl.Outages, Settle: decl.Settle,
	}
	if err := system.Accept.Check(); err != nil {
		return nil, nil, fmt.Errorf("scenario %s: Declaration.Accept: %w", s.Name, err)
	}
	if decl.AllowNoSuccess {
		system.Accept = system.Accept.With(doubt.OfAllowNoSuccess()...)
	}
	if live := decl.Live; live != nil {
		system.Progress = &run.Progress{Core: live.Core, Bound: live.Bound, Why: live.Why, Partial: live.Partial, Cuts: live.Cuts}
		system.Progress.ProbeFirst = system.World.Net.Latency.Min() > 0
	}
	for _, p := range decl.Properties {
		system.Declared = append(system.Declared, run.Declared{Property: p.Property, Promise: run.Promise(p.Promise)})
	}
	if s.Script != nil {
		system.Script = func(seed uint64) []faults.Entry { return s.Script(values, seed) }
	}
	if s.Setup != nil {
		system.Setup = func() sim.Node { return s.Setup(values) }
	}
	if s.Audit != nil {
		system.Audit = func() sim.Node { return s.Audit(values) }
	}
	system.Model.Rounds = s.rounds(system, values)
	return system, planParams(values), nil
}

// build fills a world, and hands over what Build has put aside.
func (s *Scenario) build(setup *run.Setup, values Values, live *Liveness) {
	b := &Build{World: setup.World, Values: values, Workload: setup.Workload, MinChaos: setup.MinChaos}
	s.Build(b)
	setup.Judge, setup.Prepared, setup.Measures = b.judge, b.prepared, b.measured
	setup.Asks, setup.Askers, setup.Rest, setup.Probes = b.asked, b.askers, b.rest, b.probes
	if s.Judge != nil {
		setup.Judge = func() ([]checker.Result, error) { return s.Judge(values, setup.World) }
	}
	if live != nil {
		setup.Probe = func(patience time.Duration) sim.NodeID { return live.Probe(b, patience) }
	}
}

func paramsOf(given []faults.Param) []Value {
	out := make([]Value, len(given))
	for i, x := range given {
		out[i] = Value{x.Name, x.Value}
	}
	return out
}

func planParams(v Values) []faults.Param {
	out := make([]faults.Param, len(v))
	for i, x := range v {
		out[i] = faults.Param{Name: x.Name, Value: x.Text}
	}
	return out
}
