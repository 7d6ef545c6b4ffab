package resilience

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/text/english"
	"distsim/sim"
)

// A pool that has lost connections still passes a probe. So the replies of the back ends are held while the probe starts
// again and again, and each of its calls takes a connection until there is none left.

const (
	widest     = 16 // a pool that is larger counts as having no limit
	missesOver = 2  // starts in a row that take no connection
)

// width counts those connections, up to enough. It also reports whether the run goes on.
func (c *Checker) width(b *recovery.Baseline, enough int) (n int, ok bool) {
	w, account, backends := c.World, c.Account, b.Backends()
	keeps := account.KeepsCalls
	account.KeepsCalls = true
	count := c.watch.connections(backends)
	release := w.Disturb(sim.LinkRule{From: backends, To: w.Servers(), Hold: true})
	ok = true
	for misses := 0; ok && misses < missesOver && n < enough; n = count() {
		c.beginRound()
		ok = w.RunWhile(w.Now()+sim.Time(b.Round+50*time.Millisecond), func() bool { return count() == n })
		if misses++; count() > n {
			misses = 0
		}
	}
	release()
	account.KeepsCalls = keeps
	ok = ok && c.awaitRound(c.probeLimit())
	c.releaseCalls()
	return n, ok
}

// learnWidth enters a width that two measurements agree on. A probe that is expensive to start gets fewer starts.
func (c *Checker) learnWidth(b *recovery.Baseline) bool {
	const work, leastWidth, measurements = 2_000_000, 2, 4
	const pause = sim.Time(437 * time.Millisecond) // no multiple of a usual period, so that no poll meets them all
	enough := int(min(work/max(b.RoundWork, 1), widest))
	if c.probe == 0 || !c.mayHold() || len(b.Backends()) == 0 || enough <= leastWidth {
		return true
	}
	settings.Of(c.World).TriesFaults = true
	b.WidthLimit = enough - 1
	var widths []int
	for len(widths) < measurements {
		if !c.World.RunUntil(c.World.Now() + pause) {
			return false
		}
		n, ok := c.width(b, enough)
		if !ok || n < leastWidth || n >= enough {
			return ok
		}
		if slices.Contains(widths, n) && n == slices.Min(widths) {
			b.Width = n
			break
		}
		widths = append(widths, n)
	}
	return true
}

// checkCapacity reports whether the run goes on.
func (c *Checker) checkCapacity() bool {
	b, most := c.baseline, 0
	measure := func(sim.Time) bool {
		c.ExactForAWhile()
		n, ok := c.width(b, b.Width)
		most = max(most, n)
		return ok
	}
	narrows := func() (goOn, settled bool) {
		return true, c.withoutFaults(c.lengthUntil(c.since), func(later *recovery.Baseline) bool { return c.isWhole(later) && later.Width < b.Width })
	}
	violation := func() sim.Violation {
		v := sim.Violation{Nodes: b.Callers(), Headline: "the service does not regain its capacity"}
		v.Detail = fmt.Sprintf("%s, concurrent calls get at most %s to %v; without faults they get %d",
			c.blame(&v, span{c.comparedAt, c.World.Now()}), english.Plural(most, "connection"), b.Backends()[0], b.Width)
		v.Evidence.Fact, v.Evidence.Symptom = "fewer connections at once", "fewer connections at once"
		return v
	}
	return b.Width == 0 || c.await(promise{
		property: recovery.Capacity, ends: "the service has its capacity again",
		kept: func() bool { return most >= b.Width }, prompt: measure, overdue: narrows, violation: violation,
	})
}
