package engine

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"distsim/faults"
	"distsim/faults/shrink"
	"distsim/sim"
	"distsim/sim/run"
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
	Drawn    bool          // draw the parameters that are left open, and faults, as Options.Drawn says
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

	Patience time.Duration // for runs that are under way when time is up; 0: half a minute

	Crew Crew // runs the seeds in place of Workers; nil: they run here

	// OtherBuild is set if Crew enters what another build has stored. The first seeds then do not run
	// again, and Again fails for a seed whose trace is different here.
	OtherBuild bool
	Spent      time.Duration // wall time that Crew has taken before; the report includes it
}

// HuntReport is what a hunt found, as `simctl hunt --json` prints it. Apart
// from WallNS it is a function of the hunt alone, whatever the timing: a hunt
// that stops at a failure covers exactly the seeds up to it.
type HuntReport struct {
	Scenario    string    `json:"scenario"`
	BlackBox    bool      `json:"black_box,omitempty"`
	From        uint64    `json:"from"`
	To          *uint64   `json:"to"` // null: only its time ends it
	Ran         uint64    `json:"ran"`
	Failures    []Failure `json:"failures"`      // undeclared violations
	Declared    uint64    `json:"declared"`      // runs with declared violations
	Seen        []Failure `json:"declared_runs"` // the first of them
	FirstSeen   *uint64   `json:"first_declared,omitempty"`
	Undecided   uint64    `json:"undecided"`
	Missing     uint64    `json:"missing"` // runs without their violated-always
	Lacking     *uint64   `json:"first_missing,omitempty"`
	Doubtful    *uint64   `json:"first_undecided,omitempty"`
	Reason      string    `json:"first_undecided_reason,omitempty"`
	Covered     string    `json:"covered"` // the seeds judged, such as 1-2000
	Events      uint64    `json:"events"`
	VirtualNS   int64     `json:"virtual_ns"`
	WallNS      int64     `json:"wall_ns"`
	Interrupted bool      `json:"interrupted,omitempty"`
	Measures    []Spread  `json:"measures,omitempty"`

	Coverage run.Coverage `json:"coverage"`          // what all runs together have exercised
	Stuck    []uint64     `json:"stuck,omitempty"`   // seeds whose runs had not ended long after time was up
	Causes   []Cause      `json:"causes,omitempty"`  // that the failures seem to have
	Setback  *Setback     `json:"setback,omitempty"` // that has ended the hunt of a Crew

	Known []KnownCause `json:"known,omitempty"` // one for each of Hunt.Known

	promise Promise
	listed  int // how many Seen may be
}

// seenFirst is how many runs with declared violations a report lists if it is not asked for
// some number.
const seenFirst = 10

// Failure is one seed with a violation: undeclared, or declared and seen.
type Failure struct {
	Seed     uint64 `json:"seed"`
	Property string `json:"property"`
	Detail   string `json:"detail"`
	Artifact string `json:"artifact"` // path of the plan that replays it; empty: none was written
	Small    *Small `json:"small,omitempty"`

	// Of an undeclared violation: the name of its cause, the other new causes of the run, and the size of the run.
	Cause      string    `json:"cause,omitempty"`
	Also       []Symptom `json:"also,omitempty"`
	Faults     int       `json:"faults,omitempty"`
	Operations int       `json:"operations,omitempty"`

	Plan   faults.Plan `json:"-"` // of a find from before a hunt was resumed only after Hunt.Again, and so is Report
	Report *Report     `json:"-"`
	Replay []string    `json:"-"` // how simctl is asked to repeat it without the plan: replay raft --seed 57

	hash uint64 // of its trace, if it came in a Batch
}

// Small is a smaller run that fails as a find does.
type Small struct {
	Artifact string `json:"artifact"` // path of the plan that replays it
	shrink.Size
	CutShort bool `json:"cut_short,omitempty"` // the budget or an interrupt ended the search
}

// outcome is what the hunt keeps of one run.
type outcome struct {
	seed   uint64
	hash   uint64
	report *Report
	plan   faults.Plan
	first  *run.Result // of one of the seeds that run again
	replay []string
	build  string // that ran it; "": this one

	failure *Failure // nil: it has no undeclared violation
}

// Run tries the seeds in parallel and reports them in order. An error means that the
// arguments are wrong, or that the process with the scenario cannot run its plans.
func (h *Hunt) Run(ctx context.Context) (*HuntReport, error) {
	if _, err := h.Scenario.Resolve(h.Params); err != nil && !h.OtherBuild {
		return nil, err
	}
	if h.BlackBox && h.Scenario.Elsewhere != nil {
		return nil, errBlackBoxElsewhere
	}
	start := time.Now()
	known, err := h.knownCauses()
	if err != nil {
		return nil, err
	}
	rep := h.emptyReport()
	rep.Known = known
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // short-lived worlds: trade memory for time
	c := &chase{hunt: h, rep: rep, next: h.From, stopAt: h.To, due: h.From, early: map[uint64]outcome{}, running: map[uint64]bool{}, start: start}
	c.over = c.next > c.stopAt
	if h.Resume != nil {
		if err := c.resume(h.Resume); err != nil {
			return nil, err
		}
	}
	c.tell()
	c.run(ctx)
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
	rep.Causes = causesOf(rep.Failures)
	rep.Covered = "none"
	if rep.Ran > 0 {
		rep.Covered = covered(h.From, h.From+rep.Ran-1)
	}
	rep.WallNS = int64(c.wall())
	return rep, nil
}

func (h *Hunt) emptyReport() *HuntReport {
	return &HuntReport{Scenario: h.Scenario.Name, BlackBox: h.BlackBox, From: h.From, To: &h.To, Failures: []Failure{}, Seen: []Failure{},
		Coverage: noCoverage(), listed: cmp.Or(h.Declared, seenFirst)}
}

// chase is a hunt at work. Workers take seeds in order, and what they find is
// entered into the report in order: a hunt of any length keeps only what came
// early. The report covers the seeds from From without gaps, up to To, to the
// lowest failure, or to where time was up.
type chase struct {
	hunt *Hunt

	mu     sync.Mutex
	rep    *HuntReport
	next   uint64 // the next seed to take
	stopAt uint64 // the last seed worth taking
	over   bool   // it is taken
	due    uint64 // the next seed to enter
	early  map[uint64]outcome
	ran    uint64
	first  []outcome // those that run again
	hangs  int
	err    error // why a seed could not be run, which ends the hunt

	start  time.Time
	before time.Duration // what the hunt had taken when it was resumed

	build     string   // that runs the seeds; "": this one
	buildSeed uint64   // the one that has shown it
	others    []string // the builds of seeds that choose other guests

	running map[uint64]bool // seeds under way
	left    bool            // the hunt has ended without them

	telling sync.Mutex // one worker at a time
	told    struct{ failures, seen int }
}

func (c *chase) run(ctx context.Context) {
	if c.hunt.For > 0 && c.hunt.Crew == nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.hunt.For-c.before)
		defer cancel()
	}
	if c.hunt.Save != nil {
		done, saved := make(chan struct{}), make(chan struct{})
		go func() {
			defer close(saved)
			c.saving(done)
		}()
		defer func() {
			close(done)
			<-saved
		}()
	}
	if c.hunt.Crew != nil {
		c.delegate(ctx)
		return
	}
	news, over := make(chan struct{}, 1), make(chan struct{})
	defer close(over)
	go func() { // Found may take its time
		for {
			select {
			case <-news:
				c.tell()
			case <-over:
				return
			}
		}
	}()
	var wg sync.WaitGroup
	for range max(1, c.hunt.Workers) {
		wg.Go(func() {
			w := sim.New(sim.Config{})
			for seed, ok := c.take(ctx); ok; seed, ok = c.take(ctx) {
				o, next, err := c.hunt.try(w, seed)
				if err == nil {
					err = c.checkBuild(o)
				}
				if c.done(o, err) {
					select {
					case news <- struct{}{}:
					default: // it is known
					}
				}
				w = next
			}
		})
	}
	c.wait(ctx, &wg)
	c.repeat(ctx)
}

func (c *chase) take(ctx context.Context) (seed uint64, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	// On a busy machine a short hunt's time can be up before any worker has started.
	owed := c.next == c.hunt.From && c.hunt.For >= time.Millisecond && ctx.Err() == context.DeadlineExceeded
	if c.over || c.err != nil || c.next > c.stopAt || ctx.Err() != nil && !owed {
		return 0, false
	}
	seed = c.next
	c.over = seed == c.stopAt
	c.next++
	c.running[seed] = true
	return seed, true
}

// checkBuild returns an error if the scenario's process has changed during the hunt. A seed may choose its guests,
// so another build proves that only if the first seed now has another one too.
func (c *chase) checkBuild(o outcome) error {
	c.mu.Lock()
	if c.build == "" {
		c.build, c.buildSeed = o.build, o.seed
	}
	build, seed, known := c.build, c.buildSeed, slices.Contains(c.others, o.build)
	c.mu.Unlock()
	if o.build == build || known {
		return nil
	}
	again, _, err := c.hunt.try(nil, seed)
	if err != nil {
		return err
	}
	if again.build != build {
		return fmt.Errorf("%s has changed since the first seeds of this hunt ran; start a new hunt", c.hunt.Scenario.Name)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.others = append(c.others, o.build)
	return nil
}

// done enters an outcome, and those that waited for it, and reports whether there is something to
// tell. After a failure that ends the hunt nothing is entered.
func (c *chase) done(o outcome, err error) (found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.left {
		return false
	}
	delete(c.running, o.seed)
	if err != nil {
		c.err = cmp.Or(c.err, err)
		return false
	}
	if !c.hunt.Keep && c.hunt.isNew(o) {
		c.stopAt = min(c.stopAt, o.seed)
	}
	c.early[o.seed] = o
	for o, ok := c.early[c.due]; ok && o.seed <= c.stopAt; o, ok = c.early[c.due] {
		delete(c.early, c.due)
		c.rep.enter(o)
		c.note(o)
		c.due++
	}
	c.ran++
	if c.hunt.Progress != nil {
		c.hunt.Progress(c.ran)
	}
	return c.hunt.Found != nil && (c.told.failures < len(c.rep.Failures) || c.told.seen < len(c.rep.Seen))
}

// try runs one seed in a world that the next one will reset; the run's report
// stays. After a hang that is another world, as nothing can stop the code in the old one.
func (h *Hunt) try(w *sim.World, seed uint64) (outcome, *sim.World, error) {
	values, err := h.shape(seed)
	if err != nil {
		return outcome{}, w, err
	}
	plan := faults.Plan{Version: faults.Version, Seed: seed, Scenario: h.Scenario.Name, Params: planParams(values)}
	repeated := seed-h.From < repeatedSeeds
	in := w
	if repeated { // its world is compared later
		in = nil
	}
	ran, err := h.Scenario.runIn(in, plan, Options{Drawn: h.Drawn, blackBox: h.BlackBox})
	if err != nil {
		return outcome{}, w, err
	}
	o := outcome{seed: seed, hash: ran.Result.Hash, report: ran.Report}
	if h.Scenario.Elsewhere != nil { // here the build cannot change, but it covers guests, which drawn parameters can choose
		o.build = ran.Result.Build
	}
	if repeated {
		o.first = ran.Result
	} else if ran.World != nil {
		w = ran.World
	}
	p, broken := o.report.Violated()
	if broken {
		o.plan, o.replay = ran.Result.Recorded(), h.replayArgs(o.report)
		o.report.Replay = replayLine(o.replay)
	}
	if p.Undeclared() {
		o.failure, err = h.Scenario.failureOf(o, ran, p)
	}
	return o, w, err
}

// shape is the parameters of a seed.
func (h *Hunt) shape(seed uint64) (Values, error) {
	if h.Drawn {
		return h.Scenario.Shape(seed, h.Params)
	}
	return h.Scenario.Resolve(h.Params)
}

// enter adds the outcome of the next seed.
func (r *HuntReport) enter(o outcome) {
	r.Ran++
	r.Events += o.report.Events
	r.VirtualNS += o.report.VirtualNS
	for _, p := range o.report.Properties {
		r.promise = r.promise.or(p.promise)
	}
	r.Measures = addMeasures(r.Measures, o.report.Measures)
	r.Coverage.Add(o.report.Coverage)
	if o.failure != nil {
		r.admit(*o.failure)
		return
	}
	switch o.report.Verdict {
	case "violated", "stalled":
		r.see(o)
	}
	if o.report.Verdict == "unknown" || o.report.undecided() {
		r.Undecided++
		r.Doubtful, r.Reason = first(r.Doubtful, o.seed), cmp.Or(r.Reason, o.report.whyUndecided())
	}
	if o.report.AsDeclared != nil && !*o.report.AsDeclared {
		r.Missing++
		r.Lacking = first(r.Lacking, o.seed)
	}
}

// see adds a run with declared violations.
func (r *HuntReport) see(o outcome) {
	r.Declared++
	r.FirstSeen = first(r.FirstSeen, o.seed)
	if p, ok := o.report.Violated(); ok && len(r.Seen) < r.listed {
		r.Seen = append(r.Seen, o.as(p))
	}
}

// as is the run as a report keeps it, for a violation of p.
func (o outcome) as(p PropertyReport) Failure {
	return Failure{Seed: o.seed, Property: p.Name, Detail: p.Detail, Plan: o.plan, Report: o.report, Replay: o.replay}
}

// first keeps the seed that is there already: seeds are entered in order.
func first(seed *uint64, next uint64) *uint64 {
	if seed != nil {
		return seed
	}
	return &next
}

// Vacuous says why a hunt of several seeds that found no violation proves nothing: it has a checker,
// and no operation succeeded. Otherwise it returns "".
func (r *HuntReport) Vacuous() string {
	if r.Ran < 2 || r.Declared > 0 || len(r.Failures) > 0 {
		return ""
	}
	return r.Coverage.Vacuous()
}

// Exit is the exit code a hunt deserves.
func (r *HuntReport) Exit() int {
	switch {
	case r.Interrupted:
		return 130
	case len(r.Failures) > 0 || r.Missing > 0 || r.Setback != nil:
		return 1
	case r.promise == SometimesFails && r.Declared == 0 && r.Ran > 0, len(r.Coverage.Missing()) > 0, r.Vacuous() != "":
		return 1
	case r.Undecided > 0 || r.Ran == 0 || len(r.Stuck) > 0:
		return 3
	default:
		return 0
	}
}
