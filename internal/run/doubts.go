package run

import (
	"strings"

	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/text/english"
)

// This file derives doubts from the coverage of runs. Package hunt judges them.

// Raised are the doubts that some run has shown, whatever the others have.
func (c *Coverage) Raised() doubt.List {
	all := c.Doubts.Only(func(d doubt.Doubt) bool { return d.Name.Kind().Basis != doubt.Absence })
	for _, x := range c.Damage {
		all.Add(x.Doubt())
	}
	for _, x := range c.Unnamed {
		all.Add(doubt.Doubt{Name: doubt.Note, Text: x.Text})
	}
	if n := sum(c.Faults, anyKind).NoView; n > 0 {
		all.Add(doubt.New(doubt.Note, `add a View with a field "role"`, "no server has a View method, so %s aimed at a leader, candidate or follower had no target", english.Plural(n, "fault")))
	}
	if calls := c.unsupported(); len(calls) > 0 {
		all.Add(doubt.New(doubt.Note, "", "guests made system calls that are not simulated, and failed: %s", strings.Join(calls, ", ")))
	}
	for _, u := range c.Unserved {
		if c.NeedsSuccess && c.Operations > 0 && u.Runs == c.Runs && len(u.Errors) == 0 {
			all.Add(doubt.New(doubt.Note, "", "%s recorded no operation", u.Client))
		}
	}
	return all
}

// Remarks are the doubts that are worth telling of a single run, or beside a failure: Raised, and a lack of success.
func (c *Coverage) Remarks() doubt.List { return c.remarks(Suspects) }

func (c *Coverage) remarks(bar Bar) doubt.List {
	if c == nil {
		return nil
	}
	all := c.Raised()
	top := commonest(c.Errors, 1)
	switch d, vacuous := c.Vacuous(); {
	case vacuous:
		all.Add(d)
	case c.Episodes > 0: // their outages are meant to fail most operations
	case c.NeedsSuccess && len(top) > 0 && bar.otherOutcomes*(c.Operations-top[0].Times) < c.Operations:
		d = doubt.New(doubt.FailingOperations, "remove the cause of that error, or let the clients pause after it", "most operations of the workload end in one error")
		all.Add(d.With(" (%s of %s did not succeed)%s", english.Thousands(total(c.Errors)), english.Thousands(c.Operations), c.mainError(c.Errors)))
	}
	return all
}

// A Bar says from which share of the runs a doubt is raised.
type Bar struct {
	outages, starved int // at least one run in so many
	otherOutcomes    int // less than one operation in so many ends in another way than with the most frequent error
}

// A hunt Suspects a doubt at a lower share than its fixed seeds need to Prove it, so that chance does not hide one.
var (
	Suspects = Bar{outages: 10, starved: 3, otherOutcomes: 2}
	Proves   = Bar{outages: 5, starved: 2, otherOutcomes: 4}
)

// AllDoubts are Remarks, and what all runs together have not exercised.
func (c *Coverage) AllDoubts(bar Bar) doubt.List {
	all := c.remarks(bar)
	if _, vacuous := c.Vacuous(); vacuous || c.NeedsOperations && c.Operations == 0 && !c.Accepted.Has(doubt.NoOperations) { // which explains the others
		return all
	}
	all.Add(c.Doubts.Only(func(d doubt.Doubt) bool { return d.Name.Kind().Basis == doubt.Absence && d.Runs >= c.Runs })...)
	all.Add(c.Witnesses.Doubts()...)
	if len(c.Faults) > 0 && sum(c.Faults, anyKind).Struck == 0 && !all.Has(doubt.NoFaults) {
		all.Add(doubt.New(doubt.NoFaults, advice.LetFaultsStrike.For(c.Audience), "the test lists faults, but none took effect"))
	}
	if d, found := c.unfinishedOutage(); found {
		all.Add(d)
	}
	if n := c.NeverServedAgain; n > 0 && bar.outages*n >= c.Runs {
		d := doubt.New(doubt.NeverServedAgain, advice.CheckLiveness.For(c.Audience), "the service often never served again after a fault, so those runs tested little")
		all.Add(d.With(" (%s of %s)", english.Thousands(n), english.Amount(c.Runs, "run")))
	}
	if n := c.Starved; c.NeedsSuccess && n > 0 && bar.starved*n >= c.Runs {
		d := doubt.New(doubt.FailingOperations, "let the clients reconnect sooner, or "+advice.FewerFaults.For(c.Audience),
			"often no operation succeeded until the faults had ended, so those runs tested little")
		all.Add(d.With(" (%s of %s)", english.Thousands(n), english.Amount(c.Runs, "run")))
	}
	return all
}

// Doubt says that no run has met the demand.
func (d Demanded) Doubt() doubt.Doubt {
	x := doubt.New(doubt.MissingCoverage, "widen the workload or the faults, or run more seeds", "required coverage not reached: %s", d.What)
	return x.With(" (%s)", english.Plural(d.Runs, "run"))
}
