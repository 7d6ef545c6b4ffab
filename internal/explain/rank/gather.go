package rank

import (
	"math"
	"slices"

	"distsim/faults"
	"distsim/internal/describe/steps"
	"distsim/internal/plan/near"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// Work is counted in trace records, so that results do not depend on the machine.
const (
	workPerRun  = 150 // for building the world
	workPerStep = 16  // for recording and describing a step
)

// The shares of the budget, in percent.
const (
	forOrdinary = 35
	forNearby   = 12
	forWalk     = 28
	forFutures  = 10
	forSkipping = 15
)

// Limits on the number of runs, for systems whose runs are short.
const (
	maxOrdinary = 400
	maxNearby   = 120
	maxFailing  = 50
	maxFutures  = 96
)

const (
	never         = sim.Time(-1)
	always        = sim.Time(math.MaxInt64)
	firstOrdinary = 7_000_001 // seed
)

// evidence is the failing run, and what other runs show about its steps.
type evidence struct {
	Options
	subject  reduce.Subject
	plan     faults.Plan
	judge    *reduce.Judge
	only     string // the property, if the plan also fails when nothing else is checked
	world    *sim.World
	recorder *steps.Recorder
	scratch  []step
	work     uint64
	shares   uint64 // of the kinds of runs that have begun, in percent
	maxLen   uint64 // records of one run

	failure   shrink.Seen
	violating *steps.Step // nil if a history or liveness is violated, and not an invariant
	steps     []step      // up to the failure
	tables    []*table
	byKey     map[handlerKey]*table
	total     counts
	hashes    map[uint64]bool // of the runs that are entered: equal runs count once
}

// outcome is what came of a run.
type outcome struct {
	*run.Result
	seen          shrink.Seen
	fails, passes bool // neither, if it is undecided or did not run
	steps         []*steps.Step
}

// run runs a plan, and records its steps up to the failure.
func (e *evidence) run(plan faults.Plan, o steps.Options) (out outcome) {
	opt := run.Options{World: e.world, Property: e.only, MaxRecords: e.maxLen}
	if e.recorder.Start(o); o.Until != never || o.Skip != 0 {
		opt.Observer = e.recorder
	}
	r, err := e.subject.Run(plan, opt)
	e.work += workPerRun
	if err != nil {
		return out
	}
	if r.World != e.world { // it hangs, and still uses the world and the recorder
		e.Stop = func() bool { return true }
		return out
	}
	out.Result, out.steps = r, e.recorder.Steps()
	e.work += r.Trace.Len + r.CheckerWork + workPerStep*uint64(len(out.steps))
	if r.Limited && !slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return len(f.Ops) > 0 }) {
		r.Findings = nil // a final check means nothing in the middle of a run
	}
	if out.seen, out.fails = e.judge.Seen(r); out.fails {
		if i := slices.IndexFunc(out.steps, func(s *steps.Step) bool { return s.Record > out.seen.Records }); i >= 0 {
			out.steps = out.steps[:i]
		}
	}
	panicked := slices.ContainsFunc(r.World.Violations(), func(v sim.Violation) bool { return v.Property == "panic" }) // no finding, if only the property is judged
	out.passes = len(r.Findings) == 0 && !r.Limited && !panicked
	return out
}

// spend calls f with 0, 1, … until it returns false or has used a share of the budget.
func (e *evidence) spend(percent uint64, f func(k uint64) bool) {
	end := e.work + e.Budget*percent/100
	e.shares += percent
	inTime := func() bool { return e.Spent == nil || e.Spent() < e.shares }
	for k := uint64(0); e.work < end && inTime() && !e.Stop() && f(k); k++ {
	}
}

// ordinaryPlan is the k-th plan that shares only the parameters with the failing one.
func ordinaryPlan(p faults.Plan, k uint64) faults.Plan {
	return faults.Plan{Version: p.Version, Scenario: p.Scenario, Params: p.Params, Seed: firstOrdinary + k}
}

// describe learns the fields of the system, and finds the facts of the failing run. It returns false if
// the run does not fail, or is too long.
func (e *evidence) describe() bool {
	whole := steps.Options{Until: always}
	first := e.run(e.plan, whole)
	if !first.fails && !e.Stop() {
		e.only = ""
		first = e.run(e.plan, whole)
	}
	if !first.fails || len(first.steps) == 0 {
		return false
	}
	e.maxLen = max(2*first.Trace.Len, e.Budget/200)
	e.run(e.plan, whole) // shows what runs share
	for k := uint64(0); k < 2 && !e.Stop(); k++ {
		e.run(ordinaryPlan(e.plan, maxOrdinary+k), whole)
	}
	if e.Stop() {
		return false
	}
	e.recorder.Freeze()
	own := e.run(e.plan, whole)
	if !own.fails || len(own.steps) == 0 {
		return false
	}
	e.recorder.Keep()
	e.failure, e.steps = own.seen, inContext(own.steps, nil)
	if f := own.Findings[slices.IndexFunc(own.Findings, func(f run.Finding) bool { return f.Property == e.Property })]; len(f.Ops) == 0 && !f.Stalled {
		e.violating = e.recorder.StepOf(f.Seq)
	}
	var keys []handlerKey
	byKey := map[handlerKey][]*step{}
	for i := range e.steps {
		key := keyOf(&e.steps[i])
		if byKey[key] == nil {
			keys = append(keys, key)
		}
		byKey[key] = append(byKey[key], &e.steps[i])
	}
	for _, key := range keys {
		e.byKey[key] = newTable(byKey[key])
		e.tables = append(e.tables, e.byKey[key])
	}
	e.enter(own, failsNearby)
	return true
}

// enter adds the steps of a run to the tables.
func (e *evidence) enter(o outcome, c class) {
	if e.hashes[o.Hash] {
		return
	}
	e.scratch = inContext(o.steps, e.scratch)
	for i := range e.scratch {
		if t := e.byKey[keyOf(&e.scratch[i])]; t != nil {
			t.add(&e.scratch[i], len(e.hashes), c)
		}
	}
	e.hashes[o.Hash] = true
	e.total[c]++
}

// compare runs a plan that is like the failing one, and enters it if it is decided.
func (e *evidence) compare(plan faults.Plan, failing, passing class) {
	horizon := e.steps[len(e.steps)-1].At * 3 / 2
	o := e.run(plan, steps.Options{Until: horizon})
	if o.fails && o.seen.At > horizon {
		o = e.run(plan, steps.Options{Until: always})
	}
	if o.fails {
		e.enter(o, failing)
	} else if o.passes {
		e.enter(o, passing)
	}
}

// gather makes the other runs.
func (e *evidence) gather() {
	e.spend(forOrdinary, func(k uint64) bool {
		switch o := e.run(ordinaryPlan(e.plan, k), steps.Options{Until: always}); {
		case o.fails:
			e.enter(o, failsApart)
		case o.Result != nil && !o.Verdict().Broken(): // the start of a long run is ordinary, too
			e.enter(o, ordinary)
		}
		return k+1 < maxOrdinary
	})
	e.spend(forNearby, func(k uint64) bool {
		e.compare(near.Beside(e.plan, k), failsNearby, passesNearby)
		return k+1 < maxNearby
	})
	e.walk()
	if e.plan.Reseed == nil {
		e.spend(forFutures, e.future)
	}
}

// walk looks for failing runs that have little else in common: it perturbs the plan, then the perturbed
// plans that fail, and so on.
func (e *evidence) walk() {
	const recent, tries = 5, 3000
	failing := []faults.Plan{e.plan}
	e.spend(forWalk, func(k uint64) bool {
		n := 4*(maxNearby+k) + k%3 // two in three have another seed
		plan := near.Beside(failing[len(failing)-1-int(k/3)%min(len(failing), recent)], n)
		if o := e.run(plan, steps.Options{Until: never}); o.fails && !e.hashes[o.Hash] {
			if o = e.run(plan, steps.Options{Until: always}); o.fails {
				failing = append(failing, plan)
				e.enter(o, failsNearby)
			}
		}
		return e.total[failsNearby] < maxFailing && k < tries
	})
}

// future reseeds the failing run from one of its steps on. Successive calls spread over the run.
func (e *evidence) future(k uint64) bool {
	const points, stride = 16, 7
	from := e.steps[int(k*stride%points)*len(e.steps)/points].Record
	plan := e.plan.Clone()
	plan.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: from}, Salt: k + 1}
	e.compare(plan, failsAlike, passesAlike)
	return k+1 < maxFutures
}

// spare reports whether the run fails just as soon if the node does not get to handle a step. A node
// cannot do without its boot, nor a client without the timer that it waits for.
func (e *evidence) spare(s *step) bool {
	if s.Kind == sim.KindBoot || s.Node.IsClient() && s.Kind == sim.KindTimer {
		return false
	}
	o := e.run(e.plan, steps.Options{Until: never, Skip: s.Record})
	return o.fails && o.seen.At <= e.failure.At
}
