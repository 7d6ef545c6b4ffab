package resilience

import (
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/plan/sites"
	"distsim/internal/semantics"
	"distsim/sim"
)

// An Attempt is the run of one world, as the checks see it.
type Attempt interface {
	// Work is what it has cost so far.
	Work() uint64

	// Clients lists those of the workload.
	Clients() []sim.NodeID

	// Find enters a verdict.
	Find(checker.Result)

	// Overdue reports a violation, unless resume succeeds in the extra time for late work. ends describes that success.
	Overdue(v *sim.Violation, ends string, resume func(until sim.Time) bool) (ended bool)

	// CheckNodes reports a server that cannot start, or with clients also one of those that waits for good.
	CheckNodes(clients bool)
}

// Config is what a Checker works with.
type Config struct {
	Attempt
	recovery.Checks

	World       *sim.World
	Account     *guests.Account
	Model       *faults.Model
	Quiet       time.Duration // the time that a service has to recover
	HasDeadline bool          // the user has set Quiet
}

// A Checker makes the checks of one attempt. The zero Checker has made none.
type Checker struct {
	Config

	Episodes []recovery.Episode // that have healed
	Worn     bool               // the clients would have failed without faults too, so the checks have stopped

	baseline *recovery.Baseline // nil: there are no checks
	compares bool               // the plan has the rule BaselineComparison
	probe    sim.NodeID         // 0: the load is the clients
	watch    *watch
	load     loadState
	uses     []sites.Use // of a baseline with a probe
	checked  int         // the episodes that Quick has followed
	learned  int         // the rounds that a baseline has judged

	healed     sim.Time // the latest healing
	since      sim.Time // from when the current checks count successes, and their time
	servedAt   sim.Time // the latest value of since after which the load has succeeded
	comparedAt sim.Time // when all checks have last passed
	released   sim.Time // the latest healing after which open calls were given up

	passes, bestPasses int // of the probe in a row: the latest number, and the highest in the current check

	oddWhenIdle, doubled []Oddity

	ended []string // the keys of the routines that end without faults too
	asked []question
}

const (
	quickPeriod = 5 * time.Second  // the longest of the routines that are awaited after each episode
	usualTimer  = 65 * time.Second // outlasts a timer of a minute
)

// Begin prepares the checks in a world that has just been built.
func (c *Checker) Begin(config Config) {
	c.Config = config
	c.probe = sim.NodeID(c.World.Internals().State().Probe)
	c.compares = c.Account.Rules.Has(semantics.BaselineComparison)
	if c.Baseline != nil && c.Baseline.Unfit == "" {
		c.baseline = c.Baseline
	}
	if c.Learning != nil || c.baseline != nil {
		c.watch = newWatch(c.World, c.baseline)
		c.watch.compares = c.compares
		c.Account.Decodes = true
		if c.Learning != nil && c.probe != 0 {
			c.watchSites()
		}
		c.Account.KeepsCalls = c.HasEpisodes() && c.baseline.CallsEnd || c.Learning != nil && !c.compares && c.mayHold()
	}
}

// HasEpisodes reports whether the fault phase is a row of them: load, a few faults, and the wait until the service has recovered.
func (c *Checker) HasEpisodes() bool { return c.baseline != nil && settings.Of(c.World).Lead > 0 }

// HasProbe reports whether the run has one that passes in the baseline.
func (c *Checker) HasProbe() bool { return c.probe != 0 && c.baseline != nil }

// ProbeIsUnfit reports whether the run has a probe that fails in the baseline.
func (c *Checker) ProbeIsUnfit() bool {
	return c.probe != 0 && c.Baseline != nil && c.Baseline.Unfit != ""
}

// mayHold reports whether the test allows the checks to delay a connection.
func (c *Checker) mayHold() bool { return c.Model.Allows("hold_connection") }

// Quick makes the checks that take little time, after faults have healed at an instant. It reports whether the run goes on.
func (c *Checker) Quick(healed sim.Time) bool {
	c.healed, c.since = healed, healed
	if !c.compares {
		return c.awaitService(1) && c.awaitCalls() && c.awaitReleased(quickPeriod)
	}
	ok := c.awaitService(c.baseline.QuickPasses()) && c.awaitCalls() && c.awaitRoutines(nil)
	c.checked = len(c.Episodes)
	return ok
}

// Compare follows Quick with the other checks, unless it has done so. It reports whether the run goes on.
func (c *Checker) Compare() bool {
	if !c.compares || c.comparedAt >= c.healed || c.Worn || len(c.World.Violations()) > 0 {
		return true
	}
	if c.probe == 0 && !c.awaitRound(c.probeLimit()) {
		return false
	}
	idle, ok := c.observe(c.baseline.Wait())
	ok = ok && c.stillServes(c.baseline.Passes)
	if ok {
		c.compareRounds()
	}
	ok = ok && c.awaitHealth() && c.awaitRoutines(&idle) && c.compareRates(idle) && c.checkCapacity()
	c.comparedAt = c.World.Now()
	return ok
}

// stillServes follows idle time. It waits until the probe has passed so often in a row, if there is one.
func (c *Checker) stillServes(passes int) bool {
	c.since = c.World.Now()
	return c.probe == 0 || c.awaitService(passes)
}

// Finish makes the checks that are left once all faults have healed, at an instant. It reports whether the run goes on.
func (c *Checker) Finish(healed sim.Time) (ok bool) {
	if c.compares {
		ok = len(c.Episodes) > 0 || c.Quick(healed) && c.Compare()
	} else {
		c.healed, c.since = healed, healed
		ok = c.awaitService(1) && c.awaitCalls() && c.awaitReleased(time.Hour) && c.checkCapacity()
	}
	c.Stop()
	return ok
}

// Stop lets the servers see again that clients have left.
func (c *Checker) Stop() {
	c.Account.KeepsCalls = false
	c.releaseCalls()
}
