package weaken

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
)

// Text is the report for people: a table, the most noticed first, and what to do about what nobody
// noticed.
func (r *Report) Text() string {
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "weakening\tdetected\tfirst seed\tby\twhat changes")
	tried := slices.DeleteFunc(slices.Clone(r.Weakenings), func(x Row) bool { return x.Runs == 0 })
	slices.SortStableFunc(tried, func(a, b Row) int { return cmp.Compare(b.Noticed*a.Runs, a.Noticed*b.Runs) })
	for _, x := range append([]Row{r.Control}, tried...) {
		fmt.Fprintln(t, x.cells())
	}
	t.Flush()
	for _, line := range r.conclusions() {
		b.WriteString("\n" + line + "\n")
	}
	return b.String()
}

func (r *Row) cells() string {
	first, by := "-", "-"
	if r.First != nil {
		first = strconv.FormatUint(*r.First, 10)
	}
	if len(r.By) > 0 {
		by = r.By[0].Name
	}
	if more := len(r.By) - 1; more > 0 {
		by += fmt.Sprintf(" and %d more", more)
	}
	shows := r.Shows
	if r.Tolerated {
		shows += " (tolerated)"
	}
	return fmt.Sprintf("%s\t%d of %d\t%s\t%s\t%s", r.Name, r.Noticed, r.Runs, first, by, shows)
}

// conclusions say what follows from the table, the most important last.
func (r *Report) conclusions() []string {
	var out []string
	if r.Ran == 0 {
		return []string{"No seeds were run."}
	}
	if idle := r.idle(); len(idle) > 0 {
		out = append(out, "not tried: "+strings.Join(idle, "; "))
	}
	if needed := r.Needed(); len(needed) > 0 {
		out = append(out, "detected, although listed as tolerated: "+names(needed)+"\n"+
			"  The system depends on these assumptions: fix the system, or stop listing them as tolerated.")
	}
	switch unnoticed := r.Unnoticed(); {
	case r.Control.Noticed > 0:
		out = append(out, fmt.Sprintf("the control fails: seed %d violates %s with no assumption removed\n  Fix that first.", *r.Control.First, r.Control.By[0].Name))
	case len(unnoticed) > 0:
		out = append(out, "not detected by any run: "+names(unnoticed)+"\n"+remedies(unnoticed))
	case len(r.idle()) == len(r.Weakenings):
		out = append(out, "No weakening could be tried.")
	case slices.ContainsFunc(r.Weakenings, func(x Row) bool { return x.Tolerated }):
		out = append(out, "Every weakening was detected, except those that the system should tolerate.")
	default:
		out = append(out, "Every weakening was detected.")
	}
	return out
}

// idle lists weakenings that had nothing to take away in any run, and why.
func (r *Report) idle() []string {
	var out []string
	for _, x := range r.Weakenings {
		if x.Runs == 0 && r.Control.Noticed < r.Ran {
			out = append(out, fmt.Sprintf("%s (%s)", x.Name, cmp.Or(x.idle, "nothing to remove")))
		}
	}
	return out
}

// remedies say what to do about weakenings that nobody noticed.
func remedies(rows []Row) string {
	const hole = "the test has a gap: try more seeds, operations or faults, or add an invariant or a checker."
	var allow []string
	for _, x := range rows {
		if x.allow != "" {
			allow = append(allow, x.allow)
		}
	}
	if len(allow) == 0 {
		return "  Either the system does not need this assumption, or " + hole
	}
	return "  Either the system does not need this assumption: then add the fault to the model, so that every hunt tests it:\n" +
		"  " + strings.Join(allow, ", ") + ".\n  Or " + hole
}

func names(rows []Row) string {
	out := make([]string, len(rows))
	for i, x := range rows {
		out[i] = x.Name
	}
	return strings.Join(out, ", ")
}
