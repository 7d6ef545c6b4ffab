package engine

import (
	"cmp"
	"context"
	"runtime/debug"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/check/witness"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/sim"
)

// Hunt is a range of seeds to try, and how.
type Hunt struct {
	Scenario *Scenario
	Params   []Value
	From, To uint64        // inclusive
	For      time.Duration // give up after this much wall time; 0: no limit
	Workers  int           // worlds that run at once; each is single-threaded
	Keep     bool          // go on after an undeclared violation
	Declared int           // list this many runs with declared violations; 0: the first ten
	Drawn    bool          // draw the parameters that are left open, and faults, as Options.Drawn says; not for seed 1
	Progress func(done uint64)

	// BlackBox ignores the violations of invariants, and generates all faults from the fault model in
	// place of Scenario.Script. Expected violations are then allowed, but not required.
	BlackBox bool

	// Known are the names of causes that are accepted. A run that has no other is counted in HuntReport.Known,
	// and is no failure. With a Crew it needs Keep.
	Known []string

	// Found is told of each run that the report lists, in order, as soon as all seeds before it
	// are done. declared: it is one of HuntReport.Seen. A hunt that is resumed begins with those
	// that it had.
	Found func(x Failure, declared bool)

	Save   func(HuntState) // is told now and then how far the hunt is, and when it ends; nil: nothing is saved
	Every  time.Duration   // how often; 0: once a second, or less if that takes long
	Resume *HuntState      // where an equal hunt was, to go on from there; For includes its time

	Patience time.Duration // for runs that are under way when time is up; 0: half a minute, or more if seeds with guests are slow

	Crew Crew // runs the seeds in place of Workers; nil: they run here

	// OtherBuild is set if Crew enters what another build has stored. The first seeds then do not run
	// again, and Again fails for a seed whose trace is different here.
	OtherBuild bool
	Spent      time.Duration // wall time that Crew has taken before; the report includes it

	Simctl hunt.Options // it is not part of the API

	baseline *hunt.Baseline // of a test, after Prepare
	deciding bool           // its seeds are those that decide the doubts of another hunt
}

// outcome is what the hunt keeps of one run.
type outcome struct {
	outOfBudget bool // see hunt.Result
	partial     bool // it was stopped between two cells or episodes

	seed   uint64
	hash   uint64
	report *Report
	asked  faults.Plan
	plan   faults.Plan // of a run with a violation
	work   uint64
	first  *run.Result // of one of the seeds that run again
	failed *run.Result // of a failure without guests
	replay []string
	build  string // that ran it; "": this one

	took time.Duration // of real time; 0 without guests

	failure *Failure // nil: it has no undeclared violation
	tally   hunt.Tally
}

// Run tries the seeds in parallel and reports them in order. An error means that the
// arguments are wrong, or that the process with the scenario cannot run its plans.
func (h *Hunt) Run(ctx context.Context) (*HuntReport, error) {
	rep, err := h.sweep(ctx)
	if err == nil && !slices.ContainsFunc(rep.Failures, h.counts) {
		return rep, h.decide(ctx, rep)
	}
	if err != nil || !h.mayNeedNoFault(rep.Failures[0]) {
		return rep, err
	}
	if h.hasMatrix() { // that run can take minutes
		h.Simctl.Notef("the first seed has failed; checking whether the test also fails without faults")
	}
	bare, _ := h.withoutFaults(ctx) // after an error, the seed's failure stands
	return cmp.Or(bare, rep), nil
}

func (h *Hunt) sweep(ctx context.Context) (*HuntReport, error) {
	if _, err := h.Scenario.Resolve(h.Params); err != nil && !h.OtherBuild {
		return nil, err
	}
	if h.BlackBox && h.Scenario.Elsewhere != nil {
		return nil, errBlackBoxElsewhere
	}
	if err := h.checkKnown(); err != nil {
		return nil, err
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // short-lived worlds: trade memory for time
	c := h.newChase()
	rep := c.rep
	if h.Resume != nil {
		if err := c.resume(h.Resume); err != nil {
			return nil, err
		}
	}
	h.forecast()
	c.tell()
	c.run(ctx)
	c.confirm(ctx)
	rep.Setback = cmp.Or(rep.Setback, c.differs)
	c.tell()
	if h.Save != nil {
		h.Save(c.state(c.err == nil && ctx.Err() == nil && len(rep.Stuck) == 0))
	}
	if c.err != nil {
		return nil, c.err
	}
	if len(rep.Stuck) > 0 {
		c.salvage()
		c.tell()
	}
	for i := range rep.Measures {
		rep.Measures[i].settle()
	}
	c.update()
	c.session.AddDoubts(&rep.Coverage)
	rep.final = h.OtherBuild
	rep.ListCauses()
	rep.Covered = "none"
	if rep.Ran > 0 {
		rep.Covered = h.Simctl.Gaps.Text(h.From, h.Simctl.Gaps.At(h.From, rep.Ran-1))
	}
	if shard := h.Simctl.Shard; shard.IsValid() {
		rep.Shards = hunt.ShardRuns{{Shard: shard, From: h.From, Ran: rep.Ran, Expects: rep.promise == SometimesFails}}
		rep.Covered = cmp.Or(rep.Shards.Seeds(), rep.Covered)
	}
	if m := rep.Coverage.Matrix; m != nil && h.hasMatrix() {
		m.Slowdown = h.baseline.Cost.Slowdown()
	}
	rep.WallNS = int64(c.wall())
	return rep, nil
}

func (h *Hunt) emptyReport() *HuntReport {
	rep := &HuntReport{Scenario: h.Scenario.Name, BlackBox: h.BlackBox, From: h.From, To: &h.To, Failures: []Failure{}, Seen: []Failure{},
		Coverage: noCoverage(), listed: cmp.Or(h.Declared, seenFirst)}
	if h.Scenario.test().Traits().Measured {
		rep.Test = &hunt.Totals{Properties: []string{}, Checked: []string{}}
	}
	return rep
}

// try runs one seed in a world that the next one will reset; the run's report
// stays. After a hang that is another world, as nothing can stop the code in the old one.
func (c *chase) try(w *sim.World, seed uint64) (outcome, *sim.World, error) {
	h := c.hunt
	values, err := h.shape(seed)
	if err != nil {
		return outcome{}, w, err
	}
	plan := faults.Plan{Version: faults.Version, Seed: seed, Scenario: h.Scenario.Name, Params: planParams(values)}
	repeated := c.session.Repeats(seed)
	in := w
	if repeated { // its world is compared later
		in = nil
	}
	began := time.Now()
	ran, err := h.Scenario.runIn(in, plan, Options{Drawn: h.draws(seed), blackBox: h.BlackBox, cells: c.control(seed), witnesses: c.knownWitnesses(seed)})
	if err != nil {
		return outcome{}, w, err
	}
	took := time.Since(began)
	o, err := h.outcomeOf(seed, ran)
	if ran.Result.Cost().Costly {
		o.took = took
	}
	if repeated {
		o.first, o.asked = ran.Result, plan
	} else if ran.World != nil {
		w = ran.World
	}
	if o.failure != nil && !ran.Result.Cost().Costly {
		o.failed, w = ran.Result, nil // its world is compared later too
	}
	if err == nil && o.failure != nil {
		err = h.addFurther(o.failure, ran.Result.Further)
	}
	return o, w, err
}

// knownWitnesses are those that a seed need not look for; nil if it is not examined. All shards examine the same seeds.
func (c *chase) knownWitnesses(seed uint64) *witness.Record {
	first := c.hunt.From
	if first <= c.hunt.Simctl.Shard.Step() {
		first = 1
	}
	place := c.hunt.From + c.hunt.Simctl.Gaps.Index(c.hunt.From, seed)
	if !witness.Examines(first, place) && !c.hunt.deciding {
		return nil
	}
	c.loop.Lock()
	defer c.loop.Unlock()
	return witness.New().Plus(c.rep.Coverage.Witnesses)
}

// outcomeOf sums up a finished run.
func (h *Hunt) outcomeOf(seed uint64, ran *Run) (o outcome, err error) {
	o = outcome{seed: seed, hash: ran.Result.Hash, report: ran.Report, work: hunt.CountedWork(ran.Result), outOfBudget: hunt.OutOfBudget(ran.Result)}
	o.tally = hunt.TallyOf(ran.Result)
	if h.Scenario.Elsewhere != nil { // here the build cannot change, but it covers guests, which drawn parameters can choose
		o.build = ran.Result.Build
	}
	if h.Scenario.test().Traits().Measured {
		o.tally.Test = hunt.TotalsOf(ran.Result)
		o.partial = ran.Result.Coverage != nil && len(ran.Result.Coverage.Partial) > 0
	}
	p, broken := o.report.Violated()
	if broken {
		o.plan, o.replay = cause.Recorded(ran.Result), h.replayArgs(o.report)
		o.report.Replay = replayLine(o.replay)
	}
	if p.Undeclared() {
		o.failure, err = h.Scenario.failureOf(o, ran, p)
	}
	return o, err
}

// draws reports whether the hunt randomizes the parameters and the faults of a seed.
func (h *Hunt) draws(seed uint64) bool { return h.Drawn && h.Scenario.Randomizes(seed) }

// shape is the parameters of a seed.
func (h *Hunt) shape(seed uint64) (Values, error) {
	if h.draws(seed) {
		return h.Scenario.Shape(seed, h.Params)
	}
	return h.Scenario.Resolve(h.Params)
}
