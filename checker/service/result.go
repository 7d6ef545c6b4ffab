package service

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// finding is a verdict other than Holds, or a vacuous Holds. Functions that look for one return nil if there is none.
type finding struct {
	verdict checker.Verdict
	anomaly string
	text    string // its part before the first semicolon is the headline of a report
	ops     []*history.Op
}

func violated(anomaly, text string, ops ...*history.Op) *finding {
	return &finding{checker.Violated, anomaly, text, ops}
}

func stalled(anomaly, text string, ops ...*history.Op) *finding {
	return &finding{checker.Stalled, anomaly, text, ops}
}

func undecided(format string, args ...any) *finding {
	return &finding{verdict: checker.Unknown, anomaly: "undecided", text: fmt.Sprintf(format, args...)}
}

// vacuousUnless is the finding that no operation could have violated a property.
func vacuousUnless(exercised bool) *finding {
	if exercised {
		return nil
	}
	return &finding{verdict: checker.Holds}
}

// result is the verdict on a property, of which so many operations were checked.
func result(property string, checked int, f *finding) checker.Result {
	r := checker.Result{Property: property, Verdict: checker.Holds, Checked: checked}
	if f == nil || f.verdict == checker.Holds {
		r.Vacuous = f != nil
		return r
	}
	r.Verdict, r.Detail = f.verdict, f.anomaly+": "+f.text
	if f.verdict == checker.Violated {
		r.Anomaly = f.anomaly
	}
	for i, o := range f.ops {
		if o != nil && !slices.Contains(f.ops[:i], o) {
			r.Ops = append(r.Ops, *o)
		}
	}
	return r
}

// unaudited is the finding that no audit has done something.
func unaudited(h []history.Op, what string) *finding {
	if slices.ContainsFunc(h, func(o history.Op) bool { return o.Audit }) {
		return undecided("the audit did not complete %s; the client in Config.Audit must record that operation", what)
	}
	return undecided("no audit ran; unless the run ended early, set Config.Audit to a client that records %s", what)
}

// unused is the finding that the clients work, but with other operations than those of a checker. A history
// without any success is no such sign: it may have been shrunk, or all its operations may have timed out.
func unused[Input any](h []history.Op) *finding {
	var other *history.Op
	for i := range h {
		if _, own := h[i].Input.(Input); own && !h[i].Audit {
			return nil
		}
		if o := &h[i]; other == nil && o.Outcome == history.OK && !o.Audit && !isRead(o) {
			other = o
		}
	}
	if other == nil {
		return nil
	}
	return undecided("nothing to check, because no operation is an %T; the input of %s is a %T", *new(Input), named(other), other.Input)
}

// wrongOutput is the error for an output that a checker cannot read.
func wrongOutput(o *history.Op, want string) error {
	return misused(o, "returned a %T; want %s", o.Output, want)
}

func misused(o *history.Op, format string, args ...any) error {
	return misuse.Workload{Err: fmt.Errorf("%s %s", named(o), fmt.Sprintf(format, args...))}
}

// invalid is the checker for arguments that make no sense.
func invalid(format string, args ...any) func([]history.Op) ([]checker.Result, error) {
	return func([]history.Op) ([]checker.Result, error) {
		return nil, misuse.Workload{Err: fmt.Errorf(format, args...)}
	}
}

// named is an operation without its output, which may be long: c3#1 effects(charge).
func named(o *history.Op) string { return o.ID.String() + " " + o.Call() }

// byReturn returns the operations of one type that succeeded, in the order of their completion.
func byReturn[Input any](h []history.Op) (ok []*history.Op) {
	for i := range h {
		if _, own := h[i].Input.(Input); own && h[i].Outcome == history.OK {
			ok = append(ok, &h[i])
		}
	}
	slices.SortStableFunc(ok, func(a, b *history.Op) int { return cmp.Compare(a.Returned, b.Returned) })
	return ok
}

// byInvocation returns the operations of one type, whatever their outcome, in the order of their invocation.
func byInvocation[Input any](h []history.Op) (all []*history.Op) {
	for i := range h {
		if _, own := h[i].Input.(Input); own {
			all = append(all, &h[i])
		}
	}
	slices.SortStableFunc(all, func(a, b *history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return all
}
