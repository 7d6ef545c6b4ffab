package page

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/sim/history"
)

// operationOrQuotation also matches quoted text, because generated values look like the ids of operations.
var operationOrQuotation = lazyregexp.New(`"(?:[^"\\]|\\.)*"|\bc\d+#\d+\b`)

// Source is the function and the line at which a handler has panicked or hangs; "" for any other finding.
func Source(r *run.Result, f *run.Finding) string {
	if r.Evidence().Stacks || f.Property != "panic" && f.Property != run.HangProperty {
		return ""
	}
	return cause.Source(f.Stack)
}

// addSource names that line in the last step.
func (s *summary) addSource(r *run.Result) {
	i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == s.Property })
	if i < 0 {
		return
	}
	place := Source(r, &r.Findings[i])
	for _, steps := range [][]step{s.Steps, s.Outline} {
		if place != "" && len(steps) > 0 {
			end := &steps[len(steps)-1]
			end.Note = strings.TrimSuffix("in "+shorten(place)+"; "+end.Note, "; ")
		}
	}
}

// namedOperations are those that a finding blames. An invariant can name some only in its detail, by their ids.
func namedOperations(f *run.Finding, all []history.Op) (named []history.Op) {
	if len(f.Ops) > 0 || f.Stack != "" {
		return f.Ops
	}
	ids := operationOrQuotation.FindAllString(f.Detail, -1)
	if len(ids) == 0 {
		return nil
	}
	for _, op := range all {
		if slices.Contains(ids, op.ID.String()) {
			named = append(named, op)
		}
	}
	return named
}
