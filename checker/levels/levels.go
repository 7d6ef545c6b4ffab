package levels

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/evidence"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Level is a promise about the answers of a key-value map.
type Level uint8

// The levels, those that promise more later. The first four promise different things.
const (
	ReadYourWrites Level = iota
	MonotonicReads
	MonotonicWrites
	WritesFollowReads
	Causal
	Sequential
	Linearizable
)

var levelNames = [...]string{"read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads", "causal", "sequential", "linearizable"}

// String is the name of the property.
func (l Level) String() string {
	if int(l) >= len(levelNames) {
		return fmt.Sprintf("level(%d)", uint8(l))
	}
	return levelNames[l]
}

// All are the levels, in order.
func All() []Level {
	return []Level{ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads, Causal, Sequential, Linearizable}
}

// Parse reads what String prints.
func Parse(name string) (Level, bool) {
	i := slices.Index(levelNames[:], name)
	return Level(max(i, 0)), i >= 0
}

// Options say what to judge, and what helps.
type Options struct {
	Levels []Level // nil: all

	// Budget bounds each search of an order, in steps; 0: checker.DefaultBudget.
	Budget checker.Budget

	// Writes proposes the order in which a store applied its writes. Sequential consistency
	// holds if it fits all answers, which is checked.
	Writes []history.ID
}

// Judge says of each level whether a history keeps it, in the order of Options.Levels. An error
// names an operation that no level is about.
func Judge(h []history.Op, opt Options) ([]checker.Result, error) {
	if opt.Levels == nil {
		opt.Levels = All()
	}
	g, doubt, err := newGraph(h)
	if err != nil {
		return nil, err
	}
	results := make([]checker.Result, 0, len(opt.Levels))
	var strict checker.Result // each key is decided at once, which often settles the level below too
	if slices.Contains(opt.Levels, Linearizable) || slices.Contains(opt.Levels, Sequential) {
		if strict, err = linearizable(h, opt.Budget); err != nil {
			return nil, err
		}
	}
	for _, l := range opt.Levels {
		r := checker.Result{Property: l.String(), Detail: doubt}
		switch {
		case l == Linearizable:
			r = strict
		case doubt != "":
		case l == Sequential && strict.Verdict == checker.Holds:
			r.Verdict, r.Checked, r.Detail = strict.Verdict, strict.Checked, strict.Detail
		case l == Sequential:
			r = g.sequential(opt)
		default:
			r = g.guarantee(l)
		}
		r.Vacuous = r.Verdict == checker.Holds && !slices.ContainsFunc(h, observes)
		results = append(results, r)
	}
	return results, nil
}

// observes reports whether an operation has returned something about a key's value.
func observes(o history.Op) bool {
	in, _ := o.Input.(ops.Op)
	return o.Outcome == history.OK && in.Kind != ops.Put && in.Kind != ops.Delete
}

// linearizable leaves the question to the checker of single objects.
func linearizable(h []history.Op, budget checker.Budget) (checker.Result, error) {
	single := h
	if slices.ContainsFunc(h, func(o history.Op) bool { _, all := o.Output.(ops.Versions); return all }) {
		single = Newest(h)
	}
	for i := range h {
		if all, ok := h[i].Output.(ops.Versions); ok && h[i].Outcome == history.OK && len(all.Values) > 1 {
			return checker.Result{Property: Linearizable.String(), Verdict: checker.Violated, Anomaly: "several values", Ops: h[i : i+1],
				Evidence: evidence.Evidence{Anomaly: "several values"},
				Detail:   fmt.Sprintf("several values: %v %s returned %v at once", h[i].ID, h[i].Call(), all)}, nil
		}
	}
	results, err := checker.Linearizable(single, spec.KV(), budget)
	r := checker.Merge(results)
	r.Property = Linearizable.String()
	return r, err
}

// Newest is a history in which a get that answered several versions answered the last one only, for
// stores that list all that a key has held.
func Newest(h []history.Op) []history.Op {
	out := slices.Clone(h)
	for i := range out {
		if all, ok := out[i].Output.(ops.Versions); ok && out[i].Outcome == history.OK {
			var newest ops.Result
			if n := len(all.Values); n > 0 {
				newest = ops.Result{Value: all.Values[n-1], Found: true}
			}
			out[i].Output = newest
		}
	}
	return out
}

// Strongest are the levels that hold and are not part of another that does: one from causal on, or
// the session guarantees that hold.
func Strongest(results []checker.Result) (held []Level) {
	for _, r := range results {
		l, known := Parse(r.Property)
		if !known || r.Verdict != checker.Holds {
			continue
		}
		if l >= Causal {
			held = nil
		}
		held = append(held, l)
	}
	return held
}
