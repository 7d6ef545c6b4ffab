package delve

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/sim"
)

// Explained returns the record that begins the step to debug in an explained run: the step that panics, or the
// most unusual one, or else that of the violation. It returns 0 if there is none.
func Explained(r *run.Result, why *counterfactual.Explanation) uint64 {
	if u := why.Unusual; u != nil && why.Property != "panic" {
		for _, s := range u.Steps {
			if r.Evidence().Memory || InGuest(r, s.Record) {
				return s.Record
			}
		}
	}
	return Violation(r, why.Property)
}

// Violation returns the record that begins the step in which a property was violated. For a violation that
// no step detected, such as one in the history, that is the last step of a server that led to it, or else the
// last one before it. It returns 0 if there is none, or if the records lack it, as they do a step that hangs.
// In a run with guests, only Go guests count.
func Violation(r *run.Result, property string) uint64 {
	i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == property })
	if i < 0 || r.Trace == nil || property == run.HangProperty {
		return 0
	}
	f, records := &r.Findings[i], r.Trace.Records()
	if f.Seq > 0 {
		records = records[:min(f.Seq, uint64(len(records)))]
	}
	if !r.Evidence().Memory {
		return guestViolation(r, f, records)
	}
	for c := r.Trace.At(f.Seq); c != nil; c = r.Trace.At(c.Cause) {
		if beginsStep(c) && (c.Node.IsServer() || slices.Contains(f.Nodes, c.Node) && len(f.Ops) == 0) {
			return c.Seq
		}
	}
	for _, c := range slices.Backward(records) {
		if beginsStep(&c) && c.Node.IsServer() {
			return c.Seq
		}
	}
	return 0
}

// guestViolation returns the record of a guest's own failure, or else the last log line or write of a server before
// the violation, or else the last record of any Go guest.
func guestViolation(r *run.Result, f *run.Finding, before []sim.Record) (last uint64) {
	if f.Stack != "" && InGuest(r, f.Seq+1) {
		return f.Seq + 1
	}
	for _, c := range slices.Backward(before) {
		if !InGuest(r, c.Seq) {
			continue
		}
		if last = max(last, c.Seq); c.Node.IsServer() && (c.Kind == sim.KindLog || c.Kind == sim.KindWrite) {
			return c.Seq
		}
	}
	return last
}

func beginsStep(r *sim.Record) bool {
	return r.Kind == sim.KindBoot || r.Kind == sim.KindTimer || r.Kind == sim.KindDeliver
}

// Missed explains why a run, which kept its records, did not stop at a breakpoint. It returns nil if it did.
func Missed(b *sim.Breakpoint, trace *sim.Trace) error {
	r := trace.At(b.Record)
	switch {
	case b.Hit:
		return nil
	case r == nil:
		return fmt.Errorf("the run ends at record %d", trace.Len)
	case beginsStep(r):
		return fmt.Errorf("the Proc of %v does not continue in or after that step", r.Node)
	}
	problem := fmt.Sprintf("that record (%v) begins no step", r.Kind)
	for c := r; c != nil; c = trace.At(c.Cause) {
		if beginsStep(c) {
			return fmt.Errorf("%s; use %d, the step of %v that caused it", problem, c.Seq, c.Node)
		}
	}
	return errors.New(problem + "; choose a boot, a timer or a delivery")
}

// ParseRecord reads the number of a record, with or without the # that reports print.
func ParseRecord(s string) (uint64, error) {
	record, err := strconv.ParseUint(strings.TrimPrefix(s, "#"), 10, 64)
	if err != nil || record == 0 {
		return 0, fmt.Errorf("%q is not a positive integer", s)
	}
	return record, nil
}
