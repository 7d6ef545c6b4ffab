package engine

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"
)

// lastWait is how long a hunt whose time is up waits for the runs under way.
const lastWait = 30 * time.Second

// slowSeed is by what factor a seed with guests may be slower than all before it.
const slowSeed = 5

// patience is how long the hunt waits when its time is up, and how much longer unless it is interrupted.
func (c *chase) patience() (least, more time.Duration) {
	if c.hunt.Patience != 0 {
		return c.hunt.Patience, 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return lastWait, max(slowSeed*max(c.slowest, c.hunt.limits.Seed)-lastWait, 0)
}

// wait waits for the workers, but not for ever for runs that do not end.
func (c *chase) wait(ctx context.Context, interrupted <-chan struct{}, workers *sync.WaitGroup) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		workers.Wait()
	}()
	select {
	case <-done:
		return
	case <-ctx.Done():
	}
	least, more := c.patience()
	select {
	case <-done:
		return
	case <-time.After(least):
	}
	select {
	case <-done:
		return
	case <-interrupted:
	case <-time.After(more):
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.left = true
	c.rep.Stuck = slices.Sorted(maps.Keys(c.running))
}

// salvage adds failures that were found after a seed that is stuck: all, or the first.
func (c *chase) salvage() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, seed := range slices.Sorted(maps.Keys(c.early)) {
		o := c.early[seed]
		if c.hunt.isNew(o) && (c.hunt.Keep || len(c.rep.Failures) == 0) {
			c.rep.admit(*o.failure)
		}
	}
}
