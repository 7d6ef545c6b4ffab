package cli

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/scenarios"
	"distsim/sim/transcript/phrase"
)

// runsPerSeed is how many runs without faults a seed costs at most, as a rule, with its restarts and its audit.
const runsPerSeed = 3

// fewSeeds is the number below which a PASS gets a warning.
const fewSeeds = 10

// A testCost is that of a test's run without faults.
type testCost struct {
	cpu, wall time.Duration
	work      map[string]time.Duration // see testrunner.Control
}

// measureTest makes the run without faults. At each tick it says how far that has got, since one boot can take minutes.
func measureTest(test testrunner.Runner, tick <-chan time.Time, notef func(string, ...any)) (testrunner.Control, testCost) {
	began, before := time.Now(), test.CPUTime()
	var progress atomic.Value
	progress.Store("the nodes are booting")
	done := make(chan testrunner.Control)
	go func() { done <- test.Control(func(text string) { progress.Store(text) }) }()
	for {
		select {
		case control := <-done:
			return control, testCost{test.CPUTime() - before, time.Since(began), control.Work}
		case <-tick:
			notef("still running after %v: %s", time.Since(began).Round(time.Second), progress.Load())
		}
	}
}

func (c testCost) allWork() (sum time.Duration) {
	for _, work := range c.work {
		sum += work
	}
	return sum
}

// String has the CPU time, and the nodes that took most of it.
func (c testCost) String() string {
	const named = 3
	text := fmt.Sprintf("that took %v of CPU time", roughly(c.cpu))
	if c.allWork() == 0 {
		return text
	}
	names := slices.SortedFunc(maps.Keys(c.work), func(a, b string) int { return cmp.Or(cmp.Compare(c.work[b], c.work[a]), cmp.Compare(a, b)) })
	shares := mapped(names[:min(len(names), named)], func(name string) string {
		return fmt.Sprintf("%s %d%%", name, 100*c.work[name]/c.allWork())
	})
	return text + ": " + strings.Join(shares, ", ")
}

// forecast says what a seed will cost, and how far the limits of the command go.
func (c testCost) forecast(f *huntFlags, budget time.Duration) string {
	text := fmt.Sprintf("a seed usually takes %v to %v", roughly(c.cpu), roughly(runsPerSeed*c.cpu))
	switch {
	case f.budgeted:
		return fmt.Sprintf("%s, so the default budget of %v covers about %s; --for runs more", text, budget, seedsIn(budget, max(c.cpu, c.allWork()), f))
	case f.limit > 0:
		atOnce := time.Duration(min(f.workers, defaultWorkers()))
		return fmt.Sprintf("%s, so --for %v covers about %s", text, f.limit, seedsIn(f.limit, max(c.cpu, c.wall)/atOnce, f))
	}
	return text
}

// seedsIn is how many seeds begin within a limit, if a run without faults takes some of it.
func seedsIn(limit, run time.Duration, f *huntFlags) string {
	count := func(each time.Duration) uint64 {
		return min(uint64(limit/max(each, time.Millisecond))+uint64(f.workers), cmp.Or(f.seeds.count(), math.MaxUint64))
	}
	least, most := count(runsPerSeed*run), count(run)
	if least == most {
		return amount(most, "seed")
	}
	return phrase.Thousands(least) + " to " + amount(most, "seed")
}

// roughly keeps the digits of a real time that mean something.
func roughly(d time.Duration) time.Duration {
	switch {
	case d >= 10*time.Second:
		return d.Round(time.Second)
	case d >= time.Second:
		return d.Round(100 * time.Millisecond)
	}
	return d.Round(time.Millisecond)
}

// weakPass says why a test that has passed shows little, and what to do.
func weakPass(rep *scenarios.HuntReport, f *huntFlags) (warnings []string) {
	struck := slices.ContainsFunc(rep.Coverage.Faults, func(t faults.Tally) bool { return t.Struck > 0 })
	switch {
	case struck:
	case len(rep.Coverage.Faults) == 0:
		warnings = append(warnings, "no run had any fault; list some kinds in x-sim.faults, or remove that key")
	default:
		warnings = append(warnings, "no run had any fault; run more seeds with --for or --seeds, and keep the clients busy for some seconds")
	}
	if rep.Ran < fewSeeds && (f.budgeted || f.seeds.open) {
		warnings = append(warnings, fmt.Sprintf("only %s ran, and most bugs need more; use --seeds 1-50 or a longer --for, or make the services cheaper to boot", amount(rep.Ran, "seed")))
	}
	return warnings
}

// timeTaken is the last line of a hunt. For a test it covers the whole command.
func (a *app) timeTaken(rep *scenarios.HuntReport, f *huntFlags) string {
	seeds := scenarios.Plural(rep.Ran, "seed")
	if f.cpuTime == nil {
		return fmt.Sprintf("%s in %v", seeds, time.Duration(rep.WallNS).Round(time.Millisecond))
	}
	wall, cpu := roughly(time.Since(a.began)), roughly(f.cpuTime())
	if f.resume {
		return fmt.Sprintf("%s in all; this command took %v, and %v of CPU time", seeds, wall, cpu)
	}
	return fmt.Sprintf("%s in %v with the preparation, and %v of CPU time", seeds, wall, cpu)
}
