package remote

import (
	"distsim/internal/check/visualize"
	"distsim/internal/run"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// transactions are those that findings name, with their steps, which summaries and reports show one by one.
// They travel beside the texts of the operations, so that an older build can ignore them.
type transactions map[history.ID]transaction

type transaction struct {
	Input  ops.Txn
	Output ops.TxnResult
}

func transactionsOf(findings []run.Finding) transactions {
	all := transactions{}
	for i := range findings {
		for _, op := range findings[i].Ops {
			if input, ok := op.Input.(ops.Txn); ok {
				output, _ := op.Output.(ops.TxnResult)
				all[op.ID] = transaction{input, output}
			}
		}
	}
	return all
}

// restore puts the transactions in place of their texts. It keeps an output that a model has described.
func (t transactions) restore(facts *run.Facts) {
	eachNamed(facts, func(op *history.Op) {
		txn, ok := t[op.ID]
		if !ok {
			return
		}
		op.Input = txn.Input
		if _, described := op.Output.(visualize.Described); !described {
			op.Output = txn.Output
		}
	})
}
