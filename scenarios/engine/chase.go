package engine

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"distsim/internal/hunt"
	"distsim/sim"
)

// chase is a hunt at work. The report covers the seeds from From without gaps, up to To, to the
// lowest failure, or to where time was up.
type chase struct {
	hunt   *Hunt
	runner *Hunt              // of its seeds: hunt, or a copy that limits can stop between cells
	loop   hunt.Loop[outcome] // its lock guards what follows

	rep    *HuntReport
	over   bool // no seed is left to run
	ran    uint64
	first  hunt.Repeats
	theirs map[uint64]*Report // of those first runs, by seed
	hangs  int
	err    error         // why a seed could not be run, which ends the hunt
	spent  time.Duration // of Options.CPU

	// wholeSeeds is the state before the first seed that was stopped between its cells, so that a resumed hunt runs that again.
	// It is nil if there is no such seed, or if a failure has ended the hunt.
	wholeSeeds *HuntState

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

func (h *Hunt) newChase(rep *HuntReport, start time.Time) *chase {
	c := &chase{hunt: h, runner: h, rep: rep, start: start, theirs: map[uint64]*Report{}}
	c.first.From, c.first.Count = h.From, hunt.RepeatedSeeds
	c.over = h.From > h.To || h.endsWithPlans()
	return c
}

func (c *chase) run(ctx context.Context) {
	interrupted := ctx.Done()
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
	if !c.over {
		c.runHere(ctx, interrupted)
	}
	c.repeat(ctx)
}

// runHere runs the seeds that the report does not cover yet.
func (c *chase) runHere(ctx context.Context, interrupted <-chan struct{}) {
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
	h, l := c.hunt, &c.loop
	l.Step = h.Simctl.Shard.Step()
	l.From, l.To, l.Workers = h.From+c.rep.Ran*l.Step, h.To, h.Workers
	l.Worker, l.Enter = c.worker, c.enter
	limits := c.newLimits(interrupted)
	if limits.cpu != nil {
		l.Enough = limits.enough
	}
	if h.hasMatrix() {
		l.Over = limits.enough
		steered := *h
		steered.stop = limits.betweenCells
		c.runner = &steered
	}
	l.Owed = func() bool { // on a busy machine a short hunt's time can be up before any worker has started
		return l.From == h.From && h.For >= time.Millisecond && ctx.Err() == context.DeadlineExceeded
	}
	l.Last = func(o outcome) bool {
		c.slowest = max(c.slowest, o.took)
		return !h.Keep && c.rep.isNew(o)
	}
	l.Ended = func() { c.ended(news) }
	c.wait(ctx, interrupted, l.Start(ctx))
	c.err = l.Err()
}

// worker runs seeds one after the other, in one world.
func (c *chase) worker() func(uint64) (outcome, error) {
	w := sim.New(sim.Config{})
	return func(seed uint64) (o outcome, err error) {
		o, w, err = c.runner.try(w, seed)
		if err != nil {
			return o, err
		}
		return o, c.checkBuild(o)
	}
}

// enter adds the next seed to the report, and reports whether the hunt goes on.
func (c *chase) enter(_ uint64, o outcome) (more bool) {
	switch {
	case !c.hunt.Keep && c.rep.isNew(o):
		c.wholeSeeds = nil
	case o.partial && c.wholeSeeds == nil:
		state := c.encodeState(false)
		c.wholeSeeds = &state
	}
	c.rep.enter(o)
	c.keepFirst(o)
	if o.failure != nil && o.failure.hangsForGood() {
		c.hangs++
	}
	return c.hangs < mostHangs
}

// mostHangs end a hunt: what hangs keeps a processor busy.
const mostHangs = 3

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
	again, _, err := c.hunt.try(nil, seed)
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
