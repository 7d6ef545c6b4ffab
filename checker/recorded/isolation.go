package recorded

import (
	"errors"
	"fmt"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/internal/text/escape"
)

// The names of the models of transactions.
const (
	listAppend    = "list-append"
	rwRegister    = "rw-register"
	multiRegister = "multi-register"
)

// ListAppend is transactions that append unique elements to lists, and read whole lists, as in Elle.
var ListAppend = &Model{
	Name:      listAppend,
	Shows:     "txn [[:append :x 1] [:r :y [1 2]]]",
	fs:        txnFs,
	prepare:   prepareTxns,
	translate: translateTxn,
	judge:     judgeStrictly,
}

// RWRegister is transactions that write unique values to registers, and read them, as in Elle.
var RWRegister = &Model{
	Name:      rwRegister,
	Shows:     "txn [[:w :x 1] [:r :y 2]]",
	fs:        txnFs,
	prepare:   prepareTxns,
	translate: translateTxn,
	judge:     judgeStrictly,
	values:    registerSteps,
}

func judgeStrictly(h *History, budget checker.Budget) ([]checker.Result, error) {
	report, err := h.checkTxns(budget)
	if err != nil {
		return nil, err
	}
	return []checker.Result{report.Result(txn.StrictSerializable)}, nil
}

func (h *History) checkTxns(budget checker.Budget) (*txn.Report, error) {
	return txn.Check(h.Ops, txn.Options{Budget: budget, IgnoreUnwritten: h.Model.Name == rwRegister && h.opt.IgnoreUnwritten})
}

// Isolation is a txn.Report whose verdicts follow the rules of Judge.
type Isolation struct {
	Anomalies []txn.Anomaly // one example of each kind found, the most severe first

	h      *History
	report *txn.Report
}

// JudgeIsolation looks for the anomalies in a history of ListAppend or RWRegister. With a budget of 0,
// the default grows with the history.
func (h *History) JudgeIsolation(budget checker.Budget) (*Isolation, error) {
	if h.Model != ListAppend && h.Model != RWRegister {
		return nil, fmt.Errorf("the %s model has no isolation levels", h.Model.Name)
	}
	report, err := h.checkTxns(budget)
	if err != nil {
		return nil, errors.New(escape.Line(err.Error()))
	}
	iso := &Isolation{h: h, report: report}
	for _, a := range report.Anomalies {
		a.Detail = escape.Line(a.Detail)
		iso.Anomalies = append(iso.Anomalies, a)
	}
	return iso, nil
}

// Result is the verdict at a level.
func (iso *Isolation) Result(l txn.Level) checker.Result {
	results, _ := iso.h.report([]checker.Result{iso.report.Result(l)}, nil)
	return results[0]
}

// RuledOut lists the levels that the history violates.
func (iso *Isolation) RuledOut() []txn.Level { return iso.report.RuledOut() }

// Complete reports whether the verdict on a level is proved, rather than that no anomaly was found.
func (iso *Isolation) Complete(l txn.Level) bool {
	switch iso.Result(l).Verdict {
	case checker.Violated:
		return true
	case checker.Holds:
		unordered := l <= txn.SnapshotIsolation || l == txn.Serializable
		return iso.report.Complete(l) && (unordered || !iso.h.untimed)
	}
	return false
}
