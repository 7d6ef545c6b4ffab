package hunt

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"distsim/internal/plan/matrix"
	"distsim/internal/text/english"
)

// runsPerSeed is how many runs without faults a seed costs at most, as a rule, with its restarts and its audit.
const runsPerSeed = 3

// A Cost is that of a test's run without faults.
type Cost struct {
	cpu, wall time.Duration
	work      map[string]time.Duration // see Control
	shared    time.Duration            // likewise
	pace      Pace                     // likewise
	matrix    *matrix.Matrix           // likewise
}

// measure makes the run without faults. At each tick it says how far that has got, since one boot can take minutes.
func measure(test Test, tick <-chan time.Time, notef func(string, ...any)) (Control, Cost) {
	began, before := time.Now(), CPUTime()
	var progress atomic.Value
	progress.Store("the nodes are booting")
	done := make(chan Control)
	go func() { done <- test.Control(func(text string) { progress.Store(text) }) }()
	for {
		select {
		case control := <-done:
			return control, Cost{CPUTime() - before, time.Since(began), control.Work, control.Shared, control.Pace, control.Matrix}
		case <-tick:
			notef("still running after %v: %s", time.Since(began).Round(time.Second), progress.Load())
		}
	}
}

func (c Cost) allWork() (sum time.Duration) {
	for _, work := range c.work {
		sum += work
	}
	return sum
}

// String has the CPU time, and the nodes that took most of it.
func (c Cost) String() string {
	const named = 3
	text := fmt.Sprintf("that took %v of CPU time", Roughly(c.cpu))
	if c.allWork() == 0 {
		return text
	}
	names := slices.SortedFunc(maps.Keys(c.work), func(a, b string) int { return cmp.Or(cmp.Compare(c.work[b], c.work[a]), cmp.Compare(a, b)) })
	var shares []string
	for _, name := range names[:min(len(names), named)] {
		shares = append(shares, fmt.Sprintf("%s %d%%", name, 100*c.work[name]/c.allWork()))
	}
	return text + ": " + strings.Join(shares, ", ")
}

// SlowSeed is about the most real time that a seed will take. The cache of boots may have had all of the measured run.
func (c Cost) SlowSeed() time.Duration { return runsPerSeed * max(c.wall, 2*c.allWork()) }

// ofSeed is the cost as far as each seed has it again.
func (c Cost) ofSeed() Cost {
	if work := c.allWork() - c.shared; c.shared > 0 || c.cpu < work/4 { // or else the measured run was not from the cache
		return Cost{cpu: work, wall: work}
	}
	return c
}

// A Scope is how far a hunt may go.
type Scope struct {
	CPU     CPULimit
	For     time.Duration // 0: none
	Seeds   uint64        // likewise
	Workers int

	From     uint64 // the first seed
	Shard    Shard
	Prepared Spent // what the command has taken so far
}

// Forecast says what a seed will cost, and how far the limits of the command go.
func (c Cost) Forecast(l Scope) string {
	if c.HasMatrix() && l.From <= c.matrix.Seeds() {
		return c.forecastMatrix(l)
	}
	shares := c.shared > 0
	var further time.Duration
	if shares {
		further = c.allWork() // restarts, and their recoveries, are not cached
	}
	c = c.ofSeed()
	text := fmt.Sprintf("a seed usually takes %v to %v", Roughly(c.cpu), Roughly(runsPerSeed*c.cpu+further))
	if shares {
		text += " once its boots are cached"
	}
	switch {
	case l.CPU.Default:
		return fmt.Sprintf("%s, so the default budget of %v covers about %s; --for runs more", text, l.CPU.Time, l.seedsIn(l.CPU.Time, max(c.cpu, c.allWork()), further))
	case l.CPU.Time > 0:
		return fmt.Sprintf("%s, so --cpu-time %v covers about %s", text, l.CPU.Time, l.seedsIn(l.CPU.Time, c.cpu, further))
	case l.For > 0:
		atOnce := time.Duration(min(l.Workers, runtime.GOMAXPROCS(0)))
		return fmt.Sprintf("%s, so --for %v covers about %s", text, l.For, l.seedsIn(l.For, max(c.cpu, c.wall)/atOnce, further/atOnce))
	}
	return text
}

// seedsIn is how many seeds begin within a limit, if a run without faults takes some of it, and a costly seed some further time.
func (l Scope) seedsIn(limit, run, further time.Duration) string {
	count := func(each time.Duration) uint64 {
		return min(uint64(limit/max(each, time.Millisecond))+uint64(l.Workers), cmp.Or(l.Seeds, math.MaxUint64))
	}
	least, most := count(runsPerSeed*run+further), count(run)
	switch {
	case most == 1:
		return "1 seed"
	case least == most:
		return english.Thousands(most) + " seeds"
	}
	return english.Thousands(least) + " to " + english.Thousands(most) + " seeds"
}

// Roughly keeps the digits of a real time that mean something.
func Roughly(d time.Duration) time.Duration {
	switch {
	case d >= 10*time.Second:
		return d.Round(time.Second)
	case d >= time.Second:
		return d.Round(100 * time.Millisecond)
	}
	return d.Round(time.Millisecond)
}
