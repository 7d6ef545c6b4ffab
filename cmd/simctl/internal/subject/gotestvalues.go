package subject

import (
	"distsim/checker/spec"
	"distsim/internal/jepsen"
	"distsim/internal/run"
	"distsim/nodes/snowflake"
	"distsim/sim/history/ops"
)

// exportedTypes are the inputs and outputs that some format of histories takes apart.
var exportedTypes = []any{
	ops.Op{}, ops.Result{}, ops.Versions{},
	ops.Txn{}, ops.TxnResult{}, ops.Transaction{}, ops.Settlement{},
	ops.CRDT{}, ops.CRDTValue{}, ops.Kafka{}, ops.KafkaResult{},
	spec.MutexOp(0), spec.Done{},
	spec.RegisterOp[int64]{}, spec.RegisterOp[uint64]{}, spec.RegisterOp[string]{},
	spec.RegisterResult[int64]{}, spec.RegisterResult[uint64]{}, spec.RegisterResult[string]{},
	jepsen.Call{}, jepsen.Reply{}, snowflake.Ask{},
}

// FetchValues prepares the operations of a run for export. Those of a go test have mostly come as texts.
func (s *Subject) FetchValues(r *run.Result) error {
	if k, ok := s.kind.(*goTest); ok {
		return k.host.FetchValues(r, exportedTypes...)
	}
	return nil
}
