package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/sim"
	"distsim/sim/history"
)

// Cycle is a cycle of dependencies between transactions. Each edge ends where the next begins.
type Cycle []Edge

// Edge says why one transaction must come before another.
type Edge struct {
	From string `json:"from"` // c2#1
	To   string `json:"to"`
	checker.Dependency
}

// CycleOf joins the Ops and the Cycle of a checker.Result. It is nil if there is no cycle, or if one of its
// transactions is missing.
func CycleOf(ops []history.Op, dependencies []checker.Dependency) (c Cycle) {
	if len(ops) < len(dependencies) {
		return nil
	}
	for i, d := range dependencies {
		c = append(c, Edge{ops[i].ID.String(), ops[(i+1)%len(dependencies)].ID.String(), d})
	}
	return c
}

// mostEdgeLines is how many edges a text has.
const mostEdgeLines = 20

// Lines returns a heading and a line for each edge, or nothing if there is no cycle. Beyond 20 edges, one line
// counts the rest.
func (c Cycle) Lines() []string {
	if len(c) == 0 {
		return nil
	}
	shown, width := c[:min(len(c), mostEdgeLines)], 0
	for _, e := range shown {
		width = max(width, len(e.Kind))
	}
	var lines []string
	if e := c.missing(); e != nil {
		lines = append(lines, printable(e.Missing+"."))
	}
	lines = append(lines, "Each transaction must come before the next:")
	for _, e := range shown {
		lines = append(lines, printable(fmt.Sprintf("  %s → %s  %-*s  %s", e.From, e.To, width, e.Kind, e.Text)))
	}
	if more := len(c) - len(shown); more > 0 {
		lines = append(lines, fmt.Sprintf("  … and %d more, back to %s", more, c[0].From))
	}
	return lines
}

// missing is the edge to an append that a later read lacks, or nil.
func (c Cycle) missing() *Edge {
	if i := slices.IndexFunc(c, func(e Edge) bool { return e.Missing != "" }); i >= 0 {
		return &c[i]
	}
	return nil
}

// is reports whether the cycle has exactly these kinds of edges, in this order, from any start.
func (c Cycle) is(kinds ...string) bool {
	if len(c) != len(kinds) {
		return false
	}
	for start := range c {
		if slices.EqualFunc(slices.Concat(c[start:], c[:start]), kinds, func(e Edge, kind string) bool { return e.Kind == kind }) {
			return true
		}
	}
	return false
}

// OfResult tells the verdict on a history that has no trace, such as one from a file. The story has no steps.
func OfResult(r checker.Result) *Story {
	s := &Story{Property: r.Property, Detail: r.Detail, Steps: []Step{}}
	switch {
	case r.Verdict == checker.Holds:
		s.Headline = "No violation was found"
	case !r.Verdict.Broken():
		s.Headline = "The checker could not decide"
	default:
		s.Headline = fit(capital(headline(sim.Violation{Detail: cmp.Or(r.Detail, r.Property+" is violated")}, r.Ops)), longestHeadline)
		s.explain(r.Ops, r.Cycle)
	}
	return s
}

// explain adds a cycle, and the meaning of the anomaly that the detail names.
func (s *Story) explain(ops []history.Op, dependencies []checker.Dependency) {
	name, _, _ := strings.Cut(s.Detail, ":")
	s.Meaning = meanings[name]
	if s.Cycle = CycleOf(ops, dependencies); s.Cycle != nil {
		s.Headline, s.Meaning = fit(capital(s.Cycle.headline(name)), longestHeadline), cycleMeaning(name)
	}
}

// lastToComplete moves the transaction that closed a cycle of n to the front, as the culprit.
func lastToComplete(ops []history.Op, n int) []history.Op {
	last := 0
	for i := range ops[:n] {
		if max(ops[i].Invoked, ops[i].Returned) > max(ops[last].Invoked, ops[last].Returned) {
			last = i
		}
	}
	return slices.Concat(ops[last:n], ops[:last], ops[n:])
}
