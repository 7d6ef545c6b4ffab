package txn

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/misuse"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// Options adjust a check.
type Options struct {
	// Budget bounds, for each level, the steps spent on ordering writes whose order no read shows. With 0 it
	// grows with the history. Everything else takes linear time and needs no budget.
	Budget checker.Budget

	// IgnoreUnwritten skips each read of a register that returns a value that no transaction wrote, as
	// Elle does. Otherwise such a read is the anomaly garbage-read.
	IgnoreUnwritten bool
}

// Report is what a history shows about all levels.
type Report struct {
	// Anomalies has one example of each kind that was found, the most severe first. A kind of cycle is
	// left out if a more severe cycle rules out the same levels.
	Anomalies []Anomaly

	history   []history.Op
	options   Options
	committed int
	ignored   string // what IgnoreUnwritten skipped
	passes    [len(levels)]pass
}

// Anomaly is one thing that some levels forbid.
type Anomaly struct {
	Name     string               // as in Elle: G1a, G-single-realtime, lost-update
	Detail   string               // the evidence in one line, after the name and a colon
	Ops      []history.Op         // the transactions that Detail names, the culprit first
	Cycle    []checker.Dependency // as in checker.Result; nil if the anomaly is not a cycle
	RulesOut []Level

	scope scope
}

// pass is what is known about a level that no anomaly rules out.
type pass struct {
	certainty certainty
	steps     int64
}

type certainty uint8

const (
	outOfBudget certainty = iota
	notRefuted
	proved
)

// Check searches a history for anomalies. It returns an error if an operation is not a well-formed
// transaction, or if a value is written to a key twice.
func Check(h []history.Op, opt Options) (*Report, error) {
	a := &analysis{history: h, options: opt}
	if err := a.index(); err != nil {
		return nil, misuse.Malformed{Err: err}
	}
	a.orderLists()
	a.traceReads()
	a.linkUnordered()
	a.linkTime()
	a.findCycles()
	r := &Report{history: h, options: opt, passes: a.inferOrders(), committed: len(a.byCompletion), ignored: a.ignoredReads()}
	r.Anomalies = a.anomalies
	slices.SortStableFunc(r.Anomalies, bySeverity)
	return r, nil
}

// bySeverity puts first the anomaly that weaker levels forbid, and then the one with fewer transactions.
func bySeverity(x, y Anomaly) int {
	return cmp.Or(cmp.Compare(x.scope.ordering, y.scope.ordering), cmp.Compare(x.scope.class, y.scope.class), cmp.Compare(len(x.Ops), len(y.Ops)))
}

// Judge returns a checker for simtest.Config.Judge with one result for each of the levels, or for
// StrictSerializable if none is given.
func Judge(levels ...Level) func([]history.Op) ([]checker.Result, error) {
	if len(levels) == 0 {
		levels = []Level{StrictSerializable}
	}
	return func(h []history.Op) ([]checker.Result, error) {
		report, err := Check(h, Options{})
		if err != nil {
			return nil, err
		}
		results := make([]checker.Result, len(levels))
		for i, l := range levels {
			results[i] = report.Result(l)
		}
		return results, nil
	}
}

// RuledOut lists the levels that the history violates.
func (r *Report) RuledOut() []Level {
	return slices.DeleteFunc(Levels(), func(l Level) bool { return r.against(l) == nil })
}

// Complete reports whether the verdict on a level is proved. If a level passes without it, the checker
// found no anomaly, but the history leaves the order of some writes open and may hide one.
func (r *Report) Complete(l Level) bool {
	return r.against(l) != nil || r.passes[l].certainty == proved && r.ignored == ""
}

// against is the most severe anomaly that rules out a level, or nil.
func (r *Report) against(l Level) *Anomaly {
	for i := range r.Anomalies {
		if levels[l].includes(r.Anomalies[i].scope) {
			return &r.Anomalies[i]
		}
	}
	return nil
}

// Result is the verdict on one level.
func (r *Report) Result(l Level) checker.Result {
	p, committed := r.passes[l], english.Thousands(r.committed)+" committed transactions"
	if r.committed == 1 {
		committed = "1 committed transaction"
	}
	result := checker.Result{Property: l.String(), Verdict: checker.Holds, Checked: r.committed, Steps: p.steps}
	switch a := r.against(l); {
	case a != nil:
		result.Verdict, result.Anomaly, result.Detail, result.Ops, result.Cycle = checker.Violated, a.Name, a.Detail, a.Ops, a.Cycle
		result.Evidence.Anomaly = result.Anomaly
	case p.certainty == outOfBudget:
		result.Verdict = checker.Unknown
		result.Detail = fmt.Sprintf("the search for an order of the writes ran out of budget after %d steps", p.steps)
	case p.certainty == notRefuted:
		result.Detail = fmt.Sprintf("no anomaly found in %s, but the order of some writes is unknown and may hide one%s",
			committed, r.ignored)
	default:
		result.Detail = fmt.Sprintf("no anomaly in %s%s", committed, r.ignored)
	}
	result.Vacuous = result.Verdict == checker.Holds && r.committed == 0
	return result.WithRetry(func(budget checker.Budget) checker.Result {
		opt := r.options
		opt.Budget = budget
		again, _ := Check(r.history, opt) // it has accepted this history before
		return again.Result(l)
	})
}

// The anomalies that need no cycle.
const (
	garbageRead       = "garbage-read"
	duplicateElements = "duplicate-elements"
	abortedRead       = "G1a"
	intermediateRead  = "G1b"
	futureRead        = "future-read"
	incompatibleOrder = "incompatible-order"
	internal          = "internal"
	lostUpdate        = "lost-update"
)

// classOf is the weakest class of levels that forbids one of those.
func classOf(name string) class {
	switch name {
	case garbageRead, duplicateElements:
		return writeCycles
	case internal, lostUpdate:
		return snapshotCycles
	}
	return flowCycles
}

// found records the first anomaly of its kind. evidence is called only for that one.
func (a *analysis) found(name string, evidence func() string, txns ...node) {
	if !slices.ContainsFunc(a.anomalies, func(x Anomaly) bool { return x.Name == name }) {
		a.anomalies = append(a.anomalies, a.anomaly(name, scope{class: classOf(name)}, evidence(), txns))
	}
}

func (a *analysis) anomaly(name string, s scope, evidence string, txns []node) Anomaly {
	x := Anomaly{Name: name, Detail: name + ": " + evidence, scope: s}
	x.RulesOut = slices.DeleteFunc(Levels(), func(l Level) bool { return !levels[l].includes(s) })
	named := map[node]bool{}
	for _, t := range txns {
		if !named[t] {
			named[t], x.Ops = true, append(x.Ops, a.history[t])
		}
	}
	return x
}
