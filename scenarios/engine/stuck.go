package engine

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"
)

// lastWait is how long a hunt whose time is up waits for the runs under way.
const lastWait = 30 * time.Second

// wait waits for the workers, but not for ever for runs that do not end.
func (c *chase) wait(ctx context.Context, workers *sync.WaitGroup) {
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
	select {
	case <-done:
	case <-time.After(cmp.Or(c.hunt.Patience, lastWait)):
		c.mu.Lock()
		defer c.mu.Unlock()
		c.left = true
		c.rep.Stuck = slices.Sorted(maps.Keys(c.running))
	}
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
