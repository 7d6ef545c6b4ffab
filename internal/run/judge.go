package run

import (
	"errors"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/visualize"
	"distsim/internal/evidence"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/misuse"
	"distsim/sim"
)

// Misuse is an error of a Check that asks for what the run does not have, such as records
// that were not kept, or of a workload that its checker cannot judge. It says nothing about the system.
type Misuse struct{ Err error }

func (m Misuse) Error() string { return m.Err.Error() }

// Unwrap is the error itself.
func (m Misuse) Unwrap() error { return m.Err }

// misusedInvariant returns the error of an invariant that cannot read the nodes, if there is one.
func misusedInvariant(w *sim.World) error {
	for _, v := range w.Violations() {
		if v.Evidence.Misuse {
			return Misuse{fmt.Errorf("the invariant %s %s", v.Property, v.Detail)}
		}
	}
	return nil
}

// judge decides over the finished run. A panic on the way is the property panic, as in a
// step.
func (t *attempt) judge() (err error) {
	panicked := violated(t.world, "panic")
	endsEarly := t.how != nil && t.how.EndsEarly && t.opt.Property == ""
	err = misusedInvariant(t.world)
	if err == nil && t.setup.Check != nil && t.matters("check") && !endsEarly && !panicked && !t.overtime.takenBack {
		t.world.Guard(func() { err = t.askCheck() })
	}
	if err == nil {
		t.world.Guard(func() { err = t.askJudge() })
	}
	if err != nil {
		t.installed = nil // there is no result
		return err
	}
	t.judgeProgress()
	if t.outages != nil {
		t.outages.Finish()
	}
	t.judgeAudit()
	t.judgeExceptions()
	t.judgeMessages()
	t.listStarts()
	t.listWaiting()
	if !t.overtime.takenBack {
		t.world.Guard(t.measure)
	}
	t.world.Guard(t.countProbes)
	return nil
}

func (t *attempt) askCheck() error {
	err := t.setup.Check()
	if err == nil || errors.As(err, new(Misuse)) {
		return err
	}
	v := sim.Violation{Property: "check", Detail: err.Error(), Evidence: evidence.Evidence{Symptom: err.Error()}}
	if e, ok := errors.AsType[guesttrace.StackError](err); ok {
		v.Stack, v.Nodes = e.Stack, []sim.NodeID{e.Node}
	}
	t.world.Report(v)
	return nil
}

// askJudge judges the history, unless the one property that matters is settled otherwise.
func (t *attempt) askJudge() error {
	if t.setup.Judge == nil || t.settled(t.opt.Property) {
		return nil
	}
	results, err := t.judged()
	if errors.As(err, new(misuse.Workload)) {
		return Misuse{fmt.Errorf("the workload cannot be checked: %w", err)}
	}
	if err != nil {
		results = append(results, checker.Result{Property: "history", Verdict: checker.Violated, Detail: err.Error()})
	}
	t.result.checkers.results, t.result.checkers.asked = results, true
	for _, r := range t.withoutUnaudited(results) {
		t.charge(r)
		if t.opt.Budget > 0 && r.Verdict == checker.Unknown {
			r = r.Retry(t.opt.Budget)
			t.charge(r)
		}
		if d := r.Evidence.Doubt; d != nil {
			t.result.doubts.Add(*d)
		}
		t.Find(r)
	}
	return nil
}

// A trace record takes about as long as stepsPerRecord steps of a checker. The price of a run includes ordinarySteps
// for each operation.
const (
	stepsPerRecord = 4
	ordinarySteps  = 32
)

// charge counts the work that a verdict took.
func (t *attempt) charge(r checker.Result) {
	steps := max(r.Steps, r.Evidence.Work) - ordinarySteps*int64(r.Checked)
	t.result.CheckerWork += uint64(max(steps, 0)) / stepsPerRecord
}

// settled reports whether a property is one that no judge of the history decides about.
func (t *attempt) settled(property string) bool {
	return property != "" && (violated(t.world, property) || property == faults.ProgressProperty ||
		slices.Contains(t.world.Invariants(), property))
}

// Find enters a verdict, unless the world was never complete.
func (t *attempt) Find(r checker.Result) {
	if t.installed == nil {
		return
	}
	t.result.judged, t.broken = append(t.result.judged, r.Property), t.broken || r.Verdict.Broken()
	if !r.Vacuous {
		t.result.exercised = append(t.result.exercised, r.Property)
	}
	if r.Verdict != checker.Holds && t.matters(r.Property) {
		t.result.Findings = append(t.result.Findings, ofResult(r, t.world))
	}
	t.keepDrawing(r)
}

// keepDrawing adds a verdict on linearizability to the visualization of a recorded run.
func (t *attempt) keepDrawing(r checker.Result) {
	source := visualize.Attached(r.Ops)
	if source == nil || !t.opt.Records {
		return
	}
	t.result.Drawing.Add(source)
	if r.Verdict == checker.Violated && len(r.Ops) > 0 {
		t.result.Drawing.Mark(visualize.Violation{Culprit: r.Ops[0], Anomaly: r.Anomaly, Detail: r.Detail})
	}
}

// matters reports whether anybody wants to know about a property.
func (t *attempt) matters(property string) bool {
	return t.opt.Property == "" || t.opt.Property == property
}
