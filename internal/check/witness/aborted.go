package witness

import (
	"slices"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A correct store prevents write skew by aborting a transaction, so no answer in its history shows the conflict.

// commitAborted claims that an aborted transaction has committed, and has read only keys that were never written.
// A rejection counts if it depends on other transactions that read and write. A store that serves no reads has none.
func (s *Search) commitAborted() {
	var aborted []int
	for i, op := range s.ops {
		if op.Outcome == history.Failed && readsAndWrites(op) {
			aborted = append(aborted, i)
		}
	}
	for _, op := range spread(aborted, mostOthers) {
		if s.hasAll() {
			return
		}
		committed := &original{ops: slices.Clone(s.ops)}
		committed.ops[op].Outcome, committed.ops[op].Output = history.OK, emptyReads(s.ops[op].Input.(ops.Txn))
		s.raiseUnlessAlso(committed.ops, committed.without(func(i int) bool { return s.ops[i].Outcome == history.OK && readsAndWrites(s.ops[i]) }))
	}
}

func isRead(step ops.Step) bool { return step.Kind == ops.StepRead }

func readsAndWrites(op history.Op) bool {
	txn, ok := op.Input.(ops.Txn)
	return ok && slices.ContainsFunc(txn.Steps, isRead) && !txn.ReadOnly()
}

func emptyReads(txn ops.Txn) (result ops.TxnResult) {
	for _, step := range txn.Steps {
		if isRead(step) {
			result.Reads = append(result.Reads, ops.TxnRead{Key: step.Key})
		}
	}
	return result
}
