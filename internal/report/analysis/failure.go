package analysis

import (
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/cause"
	"distsim/internal/report/page"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink"
)

// Failure is a counterexample and what is known about it.
type Failure struct {
	Search   shrink.Found // the outcome of shrinking; zero with AsItIs
	Overrun  string       // why the guard has ended the search; "" if it has not
	Replaced bool         // Small is the run of the plan that the search has found, and not the failed run

	Small *run.Result                 // the counterexample's run; with its records if it was explained
	Plan  faults.Plan                 // replays Small, with its expectations
	Why   *counterfactual.Explanation // nil without Options.Explain

	Unfinished shrunk.Unfinished
}

// recorded is the plan of a run. It lists the given property first, which is the one that simctl fixed checks.
func recorded(r *run.Result, property string) faults.Plan {
	plan := cause.Recorded(r)
	list := plan.Expect.Properties
	if i := slices.IndexFunc(list, func(p faults.Property) bool { return p.Name == property }); i > 0 {
		first := list[i]
		copy(list[1:], list[:i])
		list[0] = first
	}
	return plan
}

// Page is the HTML report of an explained failure of the named scenario or test. The caller adds the
// replay command and the link to the original run's report.
func (f *Failure) Page(name string) page.Run {
	report := page.Run{Title: fmt.Sprintf("%s, seed %d, shrunk", name, f.Plan.Seed), Result: f.Small}
	if f.Why == nil {
		return report
	}
	steps, remarks := f.Why.Summary()
	report.Account = f.Why.Account
	report.Why = remarks
	for _, s := range f.Small.Stories() {
		if s.Property != f.Why.Property {
			report.Stories = append(report.Stories, s)
			continue
		}
		s.Headline, s.Steps, s.Tested = f.Why.Headline, steps, f.Why.Tested
		report.Stories = slices.Insert(report.Stories, 0, s)
	}
	return report
}
