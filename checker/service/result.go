package service

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/advice"
	"distsim/internal/evidence"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// finding is a verdict other than Holds, or a vacuous Holds. Functions that look for one return nil if there is none.
type finding struct {
	verdict checker.Verdict
	anomaly string
	text    string // its part before the first semicolon is the headline of a report
	ops     []*history.Op

	fact    string // narrows the anomaly: "duplicate mail"
	ofAudit bool   // it is only about work that an audit has submitted

	advise func(advice.Audience) string // makes the text, if that depends on its reader
}

func violated(anomaly, text string, ops ...*history.Op) *finding {
	return &finding{verdict: checker.Violated, anomaly: anomaly, text: text, ops: ops}
}

func stalled(anomaly, text string, ops ...*history.Op) *finding {
	return &finding{verdict: checker.Stalled, anomaly: anomaly, text: text, ops: ops}
}

// about narrows the anomaly of a finding.
func (f *finding) about(fact string) *finding {
	f.fact = fact
	return f
}

// findings has the first finding of each anomaly and fact, so that a known one hides no other.
type findings []*finding

func (all findings) has(anomaly, fact string) bool {
	return slices.ContainsFunc(all, func(f *finding) bool { return f.anomaly == anomaly && f.fact == fact })
}

// add ignores nil.
func (all *findings) add(more ...*finding) {
	for _, f := range more {
		if f != nil && !all.has(f.anomaly, f.fact) {
			*all = append(*all, f)
		}
	}
}

// or adds a finding if there is none.
func (all *findings) or(f *finding) {
	if len(*all) == 0 {
		all.add(f)
	}
}

// results are the verdicts on a property, of which so many operations were checked. There is at least one.
func (all findings) results(property string, checked int) []checker.Result {
	if len(all) == 0 {
		return []checker.Result{result(property, checked, nil)}
	}
	out := make([]checker.Result, len(all))
	for i, f := range all {
		out[i] = result(property, checked, f)
	}
	return out
}

func undecided(format string, args ...any) *finding {
	return &finding{verdict: checker.Unknown, anomaly: "undecided", text: fmt.Sprintf(format, args...)}
}

// advised is undecided for a text that names types or settings.
func advised(text func(advice.Audience) string) *finding {
	f := undecided("%s", text(advice.GoTest))
	f.advise = text
	return f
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
	r.Evidence = evidence.Evidence{Anomaly: f.anomaly, Fact: f.fact, OfAudit: f.ofAudit}
	if f.advise != nil {
		r.Wordings = advice.ForAll(func(who advice.Audience) string { return f.anomaly + ": " + f.advise(who) })
	}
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

// An auditRead is an operation that an audit must record.
type auditRead struct {
	inGo   string // with a verb for its subject
	inLine string // its f in a line of a history
	remedy advice.Advice
}

var (
	readEffects   = auditRead{"ops.Effects{Of: %q}", "effects", advice.MarkFinalRead}
	readDecisions = auditRead{"ops.Decisions{At: %q}", "decisions", advice.MarkFinalRead}
	tryLock       = auditRead{"ops.Lock{Kind: ops.Try, Name: %q}", "acquire", advice.MarkFinalAttempts}
)

// anySubject stands for a subject that the history does not name.
const anySubject = "…"

func (r auditRead) spell(subject string, who advice.Audience) string {
	switch {
	case who == advice.GoTest:
		return fmt.Sprintf(r.inGo, subject)
	case subject == anySubject || subject == "":
		return r.inLine
	}
	return fmt.Sprintf("%s with the key %q", r.inLine, subject)
}

// unaudited is the finding that no audit has read a subject.
func unaudited(h []history.Op, read auditRead, subject string) *finding {
	lack := advice.NoAudit
	if slices.ContainsFunc(h, func(o history.Op) bool { return o.Audit }) {
		lack = advice.IncompleteAudit
	}
	return advised(func(who advice.Audience) string {
		return lack.With(who, read.spell(subject, who)) + read.remedy.After("; ", who)
	})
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
	return advised(func(who advice.Audience) string {
		return fmt.Sprintf("nothing to check, because no operation is %s; the input of %s is a %T", oneOf(*new(Input), who), named(other), other.Input)
	})
}

// oneOf names an operation with an input, and has an article.
func oneOf(input any, who advice.Audience) string {
	if who != advice.GoTest {
		switch input.(type) {
		case ops.Submit:
			return "a submit"
		case ops.Atomic:
			return "an atomic"
		case ops.Lock:
			return "an acquire"
		case ops.NextID:
			return "a next-id"
		}
	}
	return fmt.Sprintf("an %T", input)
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
