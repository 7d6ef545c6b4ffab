package causes

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim/run/account"
	"distsim/sim/transcript/phrase"
)

// testShownFaults reruns the plan without each fault of a whole account, and says with which it then passes.
// The other faults only silence idle nodes, and are forgotten.
func (e *explainer) testShownFaults(a *account.Account) string {
	rowOf := func(f *fact) int {
		return slices.IndexFunc(a.Rows, func(r account.Row) bool { return r.Fault == f.Record })
	}
	e.facts = slices.DeleteFunc(e.facts, func(f fact) bool { return f.source == aFault && rowOf(&f) < 0 })
	e.without(func(f *fact) bool { return f.source == aFault })
	var ways []string
	for _, struck := range e.trace.Struck {
		i := slices.IndexFunc(e.facts, func(f fact) bool { return f.source == aFault && f.Record == struck.Fault })
		if i < 0 || e.facts[i].Without != Needed {
			continue
		}
		row := a.Rows[rowOf(&e.facts[i])]
		when := "at " + phrase.Seconds(row.AtNS)
		if row.Step > 0 {
			when = fmt.Sprintf("in step %d", row.Step)
		}
		ways = append(ways, "the "+strings.ReplaceAll(struck.Kind, "_", " ")+" "+when)
	}
	if len(ways) == 0 {
		return ""
	}
	return "The run passes without " + strings.Join(ways, ", or ") + "."
}

// numberUnusual finds the unusual steps in the account.
func (x *Explanation) numberUnusual() {
	if x.Unusual == nil || !x.Account.Whole() {
		return
	}
	for i, s := range x.Unusual.Steps {
		if at := slices.IndexFunc(x.Account.Rows, func(r account.Row) bool { return r.Record == s.Record }); at >= 0 {
			x.Unusual.Steps[i].Step = x.Account.Rows[at].Step
		}
	}
}

// wholeText is every step, the violation and the notes.
func (x *Explanation) wholeText(width int) string {
	var notes []string
	if len(x.Cycle) > 0 {
		notes = append(x.Cycle.Lines(), x.Meaning)
	} else if !strings.Contains(strings.ToLower(x.Account.End.Text), strings.ToLower(x.Detail)) {
		notes = strings.Split(x.Detail, "\n")
	}
	notes = append(notes, x.Account.Notes...)
	if x.passes != "" {
		notes = append(notes, x.passes)
	}
	return x.Account.Text(width) + wrapped(notes, width)
}
