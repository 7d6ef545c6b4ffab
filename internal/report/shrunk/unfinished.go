package shrunk

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/explain/counterfactual"
	"distsim/internal/shrink"
	"distsim/internal/text/english"
)

// Unfinished is what an analysis has left undone, and what it takes to go on. The zero value is nothing.
type Unfinished struct {
	Notes   []string // sentences
	records uint64   // the budget to go on with; 0: simctl's default will do
	steps   []string // that the last note names as cut short
	why     string   // they were
}

// Search notes a search that was cut short. stop says why it would have been stopped.
func (u *Unfinished) Search(f shrink.Found, stop string) {
	switch {
	case f.Stopped:
		u.cutShort("shrinking", stop)
	case f.CutShort:
		if f.Seen.Costly {
			u.note("Shrinking was cut short: its budget ran out after %d reruns.", f.Runs)
		} else {
			u.note("Shrinking was cut short: its budget of %s records ran out.", thousands(f.Budget))
		}
		if f.Budget >= shrink.DefaultBudget(f.Seen.Costly) {
			u.records = max(u.records, 2*f.Budget)
		}
	}
}

// Stopped notes that the steps after shrinking were stopped, and why.
func (u *Unfinished) Stopped(why string) { u.cutShort("the explanation", why) }

// Overrun notes why one of the steps after shrinking has ended early.
func (u *Unfinished) Overrun(why string) { u.cutShort("the analysis after shrinking", why) }

// Baseline notes why the runs that simctl fixed compares with were cut short, unless that is "".
func (u *Unfinished) Baseline(why string) {
	if why != "" {
		u.cutShort("the baseline for simctl fixed", why)
	}
}

// Ranking notes a run that was too long to be ranked with a budget.
func (u *Unfinished) Ranking(why *counterfactual.Explanation, budget uint64) {
	const million = 1_000_000
	most := counterfactual.MostRanked(budget)
	if why.Unusual != nil || why.Size.Records < most {
		return
	}
	u.note("Unusual steps were not ranked: the run has %s records, and the budget allows %s.", thousands(why.Size.Records), thousands(most))
	records := shrink.DefaultBudget(false)
	for counterfactual.MostRanked(ExplainBudget(records)) < why.Size.Records+why.Size.Records/8 {
		records += 10 * million
		u.records = max(u.records, records)
	}
}

// ExplainBudget is the budget of the explanation that goes with that of a search.
func ExplainBudget(search uint64) uint64 { return search / 2 }

// Flags are those that simctl shrink or explain needs to go on.
func (u *Unfinished) Flags() []string {
	if u.records == 0 {
		return nil
	}
	return []string{"--records", strconv.FormatUint(u.records, 10)}
}

// cutShort notes a step. Consecutive steps with one reason share a note.
func (u *Unfinished) cutShort(step, why string) {
	steps, further := []string{step}, ""
	if len(u.steps) > 0 && u.why == why {
		steps, u.Notes = append(slices.Clip(u.steps), step), slices.Clip(u.Notes[:len(u.Notes)-1])
		further = fmt.Sprintf(" So %s %s.", english.Agree(len(steps)-1, "was", "were"), english.And(steps[1:]))
	}
	u.note("%s was cut short: %s.%s", strings.ToUpper(steps[0][:1])+steps[0][1:], why, further)
	u.steps, u.why = steps, why
}

func (u *Unfinished) note(format string, args ...any) {
	u.Notes, u.steps = append(u.Notes, fmt.Sprintf(format, args...)), nil
}

func thousands(n uint64) string { return english.Thousands(int(min(n, 1<<31-1))) }
