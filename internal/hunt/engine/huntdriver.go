package engine

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/sim"
)

// chase is the front end of a hunt in simctl, and keeps its report. That covers the seeds from From without gaps, up to To, to the
// lowest failure, or to where time was up.
type chase struct {
	hunt        *Hunt
	interrupted <-chan struct{}
	slow        hunt.SlowSeeds
	loop        hunt.Loop[outcome] // its lock guards what follows
	session     *hunt.Session
	rep         *HuntReport
	ran         uint64
	err         error    // why a seed could not be run, which ends the hunt
	differs     *Setback // a first seed has another trace here than in the crew

	// wholeSeeds is the state before the first seed that was stopped between its cells, so that a resumed hunt runs that again.
	// It is nil if there is no such seed, or if a failure has ended the hunt.
	wholeSeeds *HuntState

	unconfirmed *outcome // the first new failure without guests

	start  time.Time
	before time.Duration // what the hunt had taken when it was resumed

	build     string   // that runs the seeds; "": this one
	buildSeed uint64   // the one that has shown it
	others    []string // the builds of seeds that choose other guests

	slowest time.Duration // of the seeds with guests that have ended
	left    bool          // the hunt has ended without the seeds under way
	early   []outcome     // that have waited for those

	telling sync.Mutex // one worker at a time
	told    struct{ failures, seen int }
}

func (h *Hunt) newChase() *chase {
	return &chase{hunt: h, session: hunt.Begin(h.settings()), rep: h.emptyReport(), start: time.Now()}
}

func (h *Hunt) settings() hunt.Settings {
	o := &h.Simctl
	s := hunt.Settings{Tried: o.Plans, From: h.From, To: h.To, Shard: o.Shard, Gaps: o.Gaps, KeepGoing: h.Keep, Repeat: h.Scenario.test().Traits().Repeat}
	s.Repeat.AtEnd = s.Repeat.AtEnd && h.From < h.To && !h.deciding // one chosen seed is a replay
	s.Known = o.Known.Named(h.Known)
	s.Limits = hunt.Limits{CPU: o.CPU, Prepared: o.Prepared, Workers: max(h.Workers, runtime.NumCPU())} // all of this process is the hunt's
	switch {
	case h.hasMatrix():
		s.Limits.Meter, s.Limits.Cost, s.Limits.For = hunt.LiveMeter, h.baseline.Cost, h.For
	case o.CPU.Time > 0 && o.Meter != nil:
		s.Limits.Meter = o.Meter
	case o.CPU.Time > 0:
		s.Limits.Meter = hunt.RealMeter
	}
	return s
}

func (c *chase) run(ctx context.Context) {
	c.interrupted = ctx.Done()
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
	seeds := func(job hunt.Job) { c.runHere(ctx, job) }
	if c.hunt.Crew != nil {
		seeds = func(hunt.Job) { c.delegate(ctx) }
	}
	aborted := func() bool { return c.err != nil || c.left || errors.Is(ctx.Err(), context.Canceled) }
	c.session.Drive(hunt.Frontend{Seeds: seeds, Repeat: c.repeat, Aborted: aborted})
}

// runHere runs the seeds of a job.
func (c *chase) runHere(ctx context.Context, job hunt.Job) {
	news, over := make(chan struct{}, 1), make(chan struct{})
	var teller sync.WaitGroup
	defer teller.Wait() // afterwards the report may be the caller's
	defer close(over)
	teller.Go(func() { // Found may take its time
		for {
			select {
			case <-news:
				c.tell()
			case <-over:
				return
			}
		}
	})
	h, l := c.hunt, &c.loop
	l.Step, l.Gaps = h.Simctl.Shard.Step(), h.Simctl.Gaps
	l.From, l.To, l.Workers = job.From, job.To, h.Workers
	l.Worker, l.Enter, l.Enough = c.worker, c.enter, c.session.Enough
	if h.hasMatrix() {
		l.Over = c.session.Enough
	}
	l.Owed = func() bool { // on a busy machine a short hunt's time can be up before any worker has started
		return l.From == h.From && h.For >= time.Millisecond && ctx.Err() == context.DeadlineExceeded
	}
	l.Last = func(o outcome) bool {
		c.slowest = max(c.slowest, o.took)
		return !h.Keep && c.isNew(o)
	}
	l.Ended = func() { c.ended(news) }
	c.wait(ctx, l.Start(ctx))
	c.err = l.Err()
}

// worker runs seeds one after the other, in one world.
func (c *chase) worker() func(uint64) (outcome, error) {
	w := sim.New(sim.Config{})
	return func(seed uint64) (o outcome, err error) {
		defer c.slow.Watch(seed, c.usualTime(), c.noteSlow).Stop()
		o, w, err = c.try(w, seed)
		if err != nil {
			return o, err
		}
		return o, c.checkBuild(o)
	}
}

// usualTime is the most that a seed is expected to take; 0 if that is unknown.
func (c *chase) usualTime() time.Duration {
	if c.hunt.baseline == nil {
		return 0
	}
	return c.hunt.baseline.Cost.SlowSeed()
}

// noteSlow takes the lock, so that its line does not mix with one of progress.
func (c *chase) noteSlow(line string) {
	c.loop.Lock()
	defer c.loop.Unlock()
	c.hunt.notef("%s", line)
}

// enter adds the next seed to the report, and reports whether the hunt goes on.
func (c *chase) enter(_ uint64, o outcome) (more bool) {
	switch {
	case !c.hunt.Keep && c.isNew(o):
		c.wholeSeeds = nil
	case o.partial && c.wholeSeeds == nil:
		state := c.encodeState(false)
		c.wholeSeeds = &state
	}
	if c.unconfirmed == nil && o.failed != nil && c.isNew(o) {
		c.unconfirmed = new(o)
	}
	c.rep.enter(o)
	r := hunt.Result{Size: hunt.Size{Seed: o.seed}}
	if o.failure != nil {
		r = o.failure.result()
	}
	r.Plan, r.Run, r.Work, r.Further = o.asked, o.first, o.work, false
	if _, fresh := c.session.Enter(ofSeeds, r); o.failure != nil {
		c.rep.admit(*o.failure, fresh)
	}
	return !c.session.Stopped() && !c.session.BudgetIsSpent()
}

var ofSeeds = hunt.Job{Kind: hunt.Seeds}

// enterFailure adds that of a seed which is not entered by itself.
func (c *chase) enterFailure(x Failure) {
	_, fresh := c.session.Enter(ofSeeds, x.result())
	c.rep.admit(x, fresh)
}

// isNew reports whether a run has an unexpected violation whose cause is not known.
func (c *chase) isNew(o outcome) bool {
	return o.failure != nil && slices.ContainsFunc(c.session.Fresh(o.failure.result().Symptoms), hunt.Symptom.Violated)
}

// repeat runs the first seeds again, and lists one that takes another course as the first failure.
func (c *chase) repeat() {
	h := c.hunt
	if h.Simctl.Notef != nil && c.session.RepeatIsCostly() {
		h.Simctl.Notef("running a seed again without the cache of boots, to check that it repeats")
	}
	c.loop.Lock() // it may count known causes, which the journal reads
	first, unsteady, err := c.session.Retrace(func(plan faults.Plan, o run.Options) (*run.Result, error) {
		return h.Scenario.execute(plan, o, Options{Drawn: h.draws(plan.Seed), blackBox: h.BlackBox})
	})
	c.loop.Unlock()
	c.err = err
	if unsteady == nil {
		return
	}
	x := Failure{Seed: first.Plan.Seed, Property: unsteady.Property, Cause: unsteady.Property, Detail: unsteady.String(), Plan: first.Recorded(), Report: reportOf(first)}
	for _, named := range cause.Of(first, nil) {
		if named.Finding.Property == x.Property {
			x.Cause, x.NarrowCause = named.Released, named.Narrow
		}
	}
	c.loop.Lock()
	c.rep.Failures, c.differs = slices.Insert(c.rep.Failures, 0, x), nil
	c.told.failures++
	c.loop.Unlock()
	h.tellFailure(x)
}

// update copies into the report what the session has counted. It needs the lock of the loop.
func (c *chase) update() {
	s := c.session
	c.rep.setKnown(s.Known)
	c.rep.setPlans(s.Tried)
	if t := c.rep.Test; t != nil {
		t.SpentNS, t.Unrepeated, t.StoppedBy = int64(s.SpentCPU()), s.Unrepeated, s.StoppedBy()
	}
}

// ended counts a seed, and signals if there is something to tell.
func (c *chase) ended(news chan<- struct{}) {
	c.ran++
	if c.hunt.Progress != nil {
		c.hunt.Progress(c.ran)
	}
	if c.told.failures < len(c.rep.Failures) || c.told.seen < len(c.rep.Seen) {
		select {
		case news <- struct{}{}:
		default: // it is known
		}
	}
}

// checkBuild returns an error if the scenario's process has changed during the hunt. A seed may choose its guests,
// so another build proves that only if the first seed now has another one too.
func (c *chase) checkBuild(o outcome) error {
	c.loop.Lock()
	if c.build == "" {
		c.build, c.buildSeed = o.build, o.seed
	}
	build, seed, known := c.build, c.buildSeed, slices.Contains(c.others, o.build)
	c.loop.Unlock()
	if o.build == build || known {
		return nil
	}
	again, _, err := c.try(nil, seed)
	if err != nil {
		return err
	}
	if again.build != build {
		return fmt.Errorf("%s has changed since the first seeds of this hunt ran; start a new hunt", c.hunt.Scenario.Name)
	}
	c.loop.Lock()
	defer c.loop.Unlock()
	c.others = append(c.others, o.build)
	return nil
}
