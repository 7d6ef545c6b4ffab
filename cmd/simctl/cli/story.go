package cli

import (
	"fmt"

	"distsim/scenarios"
	"distsim/sim/run"
)

// tellStories adds to the report of a run that broke a promise how that came about. For that,
// and if somebody else needs them, it returns the run with its records: a run without them is
// repeated.
func tellStories(s *scenarios.Scenario, run *scenarios.Run, needed bool) (*scenarios.Run, error) {
	if _, broken := run.Report.Violated(); !broken && !needed {
		return run, nil
	}
	recorded := run
	if len(run.Result.Trace.Records()) == 0 {
		var err error
		if recorded, err = s.Run(run.Plan, scenarios.Options{Records: true}); err != nil {
			return nil, err
		}
	}
	if _, again := recorded.Report.Violated(); again { // else it is about the repetition itself
		run.Report.Stories = recorded.Result.Stories()
	}
	return recorded, nil
}

// noteModified warns if a run with an unexpected violation modifies a message after sending it.
func (a *app) noteModified(s *scenarios.Scenario, failed *scenarios.Run) {
	if p, broken := failed.Report.Violated(); !broken || !p.Undeclared() {
		return
	}
	again := func(o run.Options) (*run.Result, error) { return s.Subject().Run(failed.Plan, o) }
	if text := run.ModifiedMessage(failed.Result, again); text != "" {
		fmt.Fprintf(a.err, "simctl: %s\n", printable(text))
	}
}
