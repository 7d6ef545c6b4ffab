package engine

import (
	"cmp"
	"runtime"
	"time"

	"distsim/internal/hunt"
)

// limits says when the seeds of a hunt end. The lock of its loop guards it.
//
// Most hunts ask between seeds. A seed of a fault matrix can take minutes, so such a test also asks between cells. A limit
// that its user has set then covers the whole command: the preparation counts, and time is kept for what follows the last cell.
type limits struct {
	*chase
	cpu     *hunt.Budget // nil: CPU time has no limit
	until   time.Time    // of a test with a matrix; zero: no limit
	reached bool

	interrupted <-chan struct{}
}

func (c *chase) newLimits(interrupted <-chan struct{}) *limits {
	h, l := c.hunt, &limits{chase: c, interrupted: interrupted}
	meter := hunt.RealMeter
	if h.hasMatrix() {
		meter = hunt.LiveMeter
	}
	if limit := h.Simctl.CPU; limit.Time > 0 {
		l.cpu = hunt.StartBudget(meter, max(h.Workers, runtime.NumCPU())) // all of this process is the hunt's
		l.cpu.CPU, l.cpu.Before = limit, c.spent
	}
	if h.hasMatrix() && l.cpu != nil && !l.cpu.CPU.Default {
		l.cpu.Before += h.Simctl.Prepared.CPU
	}
	if h.hasMatrix() && h.For > 0 {
		l.until = c.start.Add(h.For - c.before - h.Simctl.Prepared.Wall)
	}
	return l
}

func (h *Hunt) hasMatrix() bool { return h.baseline != nil && h.baseline.Cost.HasMatrix() }

// enough reports whether a limit is reached.
func (l *limits) enough() bool {
	limit := l.hunt.Simctl.CPU
	if l.cpu != nil {
		totals := cmp.Or(l.rep.Test, &hunt.Totals{})
		if !limit.Default {
			l.cpu.CPU.Time = max(limit.Time-l.reserve(limit.Time), 1)
		}
		if l.cpu.After(hunt.WorkTime(totals.Work), false) == hunt.BudgetSpent {
			l.reached, totals.StoppedBy = true, limit.String()
		}
		l.spent, totals.SpentNS = l.cpu.Spent, int64(l.cpu.Spent)
	}
	if !l.until.IsZero() && time.Until(l.until) <= l.reserve(l.hunt.For) {
		l.reached = true
	}
	return l.reached
}

// betweenCells is enough for a worker, which does not hold the lock. It also stops a seed after Ctrl-C, or if a lower one has failed.
func (l *limits) betweenCells(seed uint64) bool {
	l.loop.Lock()
	defer l.loop.Unlock()
	select {
	case <-l.interrupted:
		return true
	default:
		return seed > l.loop.To || l.enough()
	}
}

// reserve is the part of a limit that is kept for the last checks of a batch, and for the repetition of a seed.
func (c *chase) reserve(limit time.Duration) time.Duration {
	if !c.hunt.hasMatrix() {
		return 0
	}
	kept := c.hunt.baseline.Cost.LastChecks()
	if c.affordsRepeat() && len(c.rep.Failures) == 0 {
		kept += c.costOfRepeat()
	}
	return min(kept, limit/2)
}

func (c *chase) costOfRepeat() time.Duration {
	return c.hunt.baseline.Cost.OfRepeat(c.first.LeastWork())
}

// affordsRepeat reports whether the repetition of a seed takes only a small part of the limits that the user has set.
func (c *chase) affordsRepeat() bool {
	const share = 5
	h := c.hunt
	if !h.hasMatrix() {
		return true
	}
	fits := func(limit time.Duration) bool { return limit == 0 || c.costOfRepeat() <= limit/share }
	return fits(h.For) && (h.Simctl.CPU.Default || fits(h.Simctl.CPU.Time))
}
