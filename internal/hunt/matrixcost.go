package hunt

import (
	"fmt"
	"runtime"
	"slices"
	"time"

	"distsim/internal/plan/matrix"
)

// HasMatrix reports whether the first seeds of the test are those of a fault matrix.
func (c Cost) HasMatrix() bool { return c.matrix != nil }

// Slowdown is the ratio of the baseline's CPU time to its estimate, or 1 if this command has not made that. It is at least 1,
// as the cache may have served most of the baseline, and cannot serve what follows a fault.
func (c Cost) Slowdown() float64 {
	const least, most = 1, 4
	if c.pace.Work == 0 {
		return 1
	}
	return min(max(float64(c.pace.CPU)/float64(matrix.TimeOf(c.pace.Work)), least), most)
}

func (c Cost) onThisMachine(estimate time.Duration) time.Duration {
	return time.Duration(float64(estimate) * c.Slowdown())
}

// LastChecks is the CPU time that a batch takes after its last cell.
func (c Cost) LastChecks() time.Duration {
	return c.onThisMachine(matrix.TimeOf(c.matrix.LastChecks()))
}

// OfRepeat is the CPU time of a run with some work that does not use the cache of boots.
func (c Cost) OfRepeat(work uint64) time.Duration { return c.onThisMachine(matrix.TimeOf(work)) }

// MatrixSeeds is the number of seeds that the fault matrix takes; 0 without one.
func (c Cost) MatrixSeeds() uint64 { return c.matrix.Seeds() }

// forecastMatrix says what the fault matrix will cost, and how many of its cells the limits of the command cover.
func (c Cost) forecastMatrix(l Scope) string {
	all := c.matrix.Report().Cells
	text := fmt.Sprintf("the fault matrix has %d cells in %s, and takes about %v of CPU time",
		len(all), matrix.SeedsOf(all), matrix.Roughly(c.onThisMachine(matrix.Cost(all))))
	var name string
	var left time.Duration
	switch {
	case l.CPU.Default:
		name, left = fmt.Sprintf("the default budget of %v", l.CPU.Time), l.CPU.Time
	case l.CPU.Time > 0:
		name, left = fmt.Sprintf("--cpu-time %v", l.CPU.Time), l.CPU.Time-l.Prepared.CPU
	case l.For > 0:
		name, left = fmt.Sprintf("--for %v", l.For), (l.For-l.Prepared.Wall)*time.Duration(min(l.Workers, runtime.GOMAXPROCS(0)))
	default:
		return text
	}
	chosen := slices.DeleteFunc(slices.Clone(all), func(e matrix.Entry) bool {
		return e.Seed < l.From || l.Seeds > 0 && e.Seed-l.From >= l.Seeds || !l.Shard.Has(e.Seed)
	})
	covered := 0
	for ; covered < len(chosen) && (covered == 0 || left > 0); covered++ {
		cost := time.Duration(chosen[covered].CostNS)
		if !l.CPU.Default { // which counts the estimate
			cost = c.onThisMachine(cost)
		}
		left -= cost
	}
	if covered == len(chosen) && (l.Seeds == 0 || l.From+l.Seeds > c.matrix.Seeds()+1) {
		return text + "; random seeds use the rest of " + name
	}
	return fmt.Sprintf("%s; %s covers about %d of them", text, name, covered)
}
