package run

import (
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
)

// class is the faults of some kinds under one name.
type class struct {
	name string
	has  func(faults.Kind) bool
}

func classes() []class {
	only := func(kind faults.Kind) func(faults.Kind) bool {
		return func(k faults.Kind) bool { return k == kind }
	}
	return []class{{"crashes", only("crash")}, {"cuts", faults.Cuts}, {"pauses", only("pause")}}
}

// Lines are the coverage in words: the faults that struck, the operations that met each other,
// and what never happened.
func (c *Coverage) Lines() []string {
	if c == nil || c.Runs == 0 {
		return nil
	}
	lines := []string{"faults that struck: " + c.struck()}
	lines = append(lines, c.wasted()...)
	if c.Operations > 0 {
		lines = append(lines, c.operations())
	}
	if never := c.never(); len(never) > 0 {
		lines = append(lines, "never: "+strings.Join(never, ", "))
	}
	return lines
}

// operations counts them. It leaves out outcomes that are not known.
func (c *Coverage) operations() string {
	all := plural(c.Operations, "operation")
	if c.Outcomes == nil {
		return fmt.Sprintf("%d of %s overlapped another on the same key", c.Overlapped, all)
	}
	return fmt.Sprintf("%s: %v; %d overlapped another on the same key", all, c.Outcomes, c.Overlapped)
}

// wasted lists the faults that had no effect, and those that were skipped.
func (c *Coverage) wasted() []string {
	var lines, kinds []string
	all := sum(c.Faults, func(faults.Kind) bool { return true })
	for _, t := range slices.SortedStableFunc(slices.Values(c.Faults), func(a, b faults.Tally) int { return b.NoEffect - a.NoEffect }) {
		if t.NoEffect > 0 {
			kinds = append(kinds, fmt.Sprintf("%d %s", t.NoEffect, t.Kind))
		}
	}
	if len(kinds) > kindsListed {
		kinds = append(kinds[:kindsListed], "...")
	}
	if all.NoEffect > 0 {
		lines = append(lines, fmt.Sprintf("%s had no effect (%s)", plural(all.NoEffect, "fault"), strings.Join(kinds, ", ")))
	}
	if skipped := all.Planned - all.Struck - all.NoEffect; skipped > 0 {
		lines = append(lines, plural(skipped, "fault")+" skipped: no target, or the run was over")
	}
	if all.NoView > 0 {
		lines = append(lines, fmt.Sprintf("warning: no server has a View method, so %s aimed at a leader, candidate or follower had no target; add a View with a field \"role\"", plural(all.NoView, "fault")))
	}
	return lines
}

// kindsListed is how many kinds of faults without an effect are named.
const kindsListed = 4

// struck counts the faults that had an effect, by class.
func (c *Coverage) struck() string {
	all := sum(c.Faults, func(faults.Kind) bool { return true })
	var parts []string
	others, during := all.Struck, " injected during operations"
	for _, class := range classes() {
		if of := sum(c.Faults, class.has); of.Struck > 0 {
			parts = append(parts, fmt.Sprintf("%s %d (%d%s)", class.name, of.Struck, of.During, during))
			others, during = others-of.Struck, ""
		}
	}
	switch {
	case len(parts) == 0:
		parts = []string{fmt.Sprint(all.Struck)}
	case others > 0:
		parts = append(parts, fmt.Sprintf("others %d", others))
	}
	return strings.Join(parts, ", ")
}

// sum adds up the faults of some kinds.
func sum(all []faults.Tally, of func(faults.Kind) bool) (sum faults.Tally) {
	for _, t := range all {
		if of(t.Kind) {
			sum.Add(t)
		}
	}
	return sum
}

// never lists the kinds of faults that had no effect, and the marks that were not reached. A
// single run is not blamed for kinds that it had no fault of.
func (c *Coverage) never() []string {
	var out []string
	for _, t := range c.Faults {
		if t.Struck == 0 && (t.Planned > 0 || c.Runs > 1) {
			out = append(out, string(t.Kind))
		}
	}
	for _, m := range c.Marks {
		if m.Times == 0 {
			out = append(out, fmt.Sprintf("%q", m.Name))
		}
	}
	return out
}

func plural(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
