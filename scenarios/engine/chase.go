package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"distsim/sim"
)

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
	slowest time.Duration   // of the seeds with guests that have ended
	left    bool            // the hunt has ended without them

	telling sync.Mutex // one worker at a time
	told    struct{ failures, seen int }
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
	c.wait(ctx, interrupted, &wg)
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
	c.slowest = max(c.slowest, o.took)
	if err != nil {
		c.err = cmp.Or(c.err, err)
		return false
	}
	if !c.hunt.Keep && c.hunt.isNew(o) {
		c.stopAt = min(c.stopAt, o.seed)
	}
	c.early[o.seed] = o
	covered := c.rep.Ran
	for o, ok := c.early[c.due]; ok && o.seed <= c.stopAt; o, ok = c.early[c.due] {
		delete(c.early, c.due)
		c.rep.enter(o)
		c.note(o)
		c.due++
	}
	if enough := c.hunt.limits.Enough; enough != nil && c.rep.Ran > covered && !c.over {
		c.over = enough(c.rep.Test)
	}
	c.ran++
	if c.hunt.Progress != nil {
		c.hunt.Progress(c.ran)
	}
	return c.hunt.Found != nil && (c.told.failures < len(c.rep.Failures) || c.told.seen < len(c.rep.Seen))
}
