package engine

import (
	"context"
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
	c.loop.Lock()
	defer c.loop.Unlock()
	slowest := c.slowest
	if b := c.hunt.baseline; b != nil {
		slowest = max(slowest, b.Cost.SlowSeed())
	}
	return lastWait, max(slowSeed*slowest-lastWait, 0)
}

// wait waits for the workers, but not for ever for runs that do not end.
func (c *chase) wait(ctx context.Context, done <-chan struct{}) {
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
	case <-c.interrupted:
	case <-time.After(more):
	}
	running, early := c.loop.Abandon()
	c.loop.Lock()
	defer c.loop.Unlock()
	c.left, c.early = true, early
	c.rep.Stuck = running
}

// salvage adds failures that were found after a seed that is stuck: all, or the first.
func (c *chase) salvage() {
	c.loop.Lock()
	defer c.loop.Unlock()
	for _, o := range c.early {
		if c.isNew(o) && !c.session.Stopped() {
			c.enterFailure(*o.failure)
		}
	}
}
