package remote

import (
	"fmt"
	"maps"
	"slices"

	"distsim/checker/spec"
	"distsim/internal/check/visualize"
	"distsim/internal/run"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// reportedTypes are the inputs and outputs whose fields reports and shrinking read. The operations that findings name
// keep these types in the other process, so that simctl describes a failure as go test does.
func reportedTypes() typeTable {
	return typesOf(
		ops.Kafka{}, ops.KafkaResult{}, ops.Lock{}, ops.LockResult{}, ops.Txn{}, ops.TxnResult{},
		ops.Effects{}, []string{}, ops.Decisions{}, map[string]ops.Decision{}, map[string]string{},
		spec.RegisterOp[int64]{}, spec.RegisterOp[uint64]{}, spec.RegisterOp[string]{}, visualize.Described(""),
	)
}

// packNamed packs the operations that findings name.
func packNamed(findings []run.Finding) []typedOp {
	var named []history.Op
	for i := range findings {
		named = append(named, findings[i].Ops...)
	}
	return packReported(named)
}

// packHistory packs the operations on locks and the transactions. An outline reads their fields even if no finding names them.
func packHistory(h []history.Op) []typedOp {
	var described []history.Op
	for _, op := range h {
		switch op.Input.(type) {
		case ops.Lock, ops.Txn:
			described = append(described, op)
		}
	}
	return packReported(described)
}

// packReported packs the operations whose input or output has one of the reportedTypes.
func packReported(h []history.Op) []typedOp {
	if len(h) == 0 {
		return nil
	}
	packer := request{Types: slices.Collect(maps.Keys(reportedTypes()))}
	return slices.DeleteFunc(packer.pack(h), func(op typedOp) bool { return op.Input.Type == "" && op.Output.Type == "" })
}

// restorer returns a function that puts the packed values in place of the texts of an operation. An operation stays
// as it is if its values cannot be read, as when the other build has changed their type.
func restorer(packed []typedOp) func(*history.Op) {
	if len(packed) == 0 {
		return func(*history.Op) {}
	}
	types := reportedTypes()
	restored := map[wording]history.Op{}
	for i := range packed {
		typed, err := types.unpack(packed[i : i+1])
		if err != nil {
			continue
		}
		op, texts := typed[0], packed[i].Texts
		if op.Call() != texts.Call() { // the plain value of a register may print differently from the test's own type
			op.Asked = texts.Call()
		}
		restored[wordingOf(texts)] = op
	}
	return func(op *history.Op) {
		if typed, ok := restored[wordingOf(*op)]; ok {
			op.Input, op.Output, op.Asked = typed.Input, typed.Output, typed.Asked
		}
	}
}

// wording identifies an operation. Its ID is not enough, because each checker may simplify it differently.
type wording struct {
	id           history.ID
	call, result string
}

func wordingOf(op history.Op) wording { return wording{op.ID, op.Call(), fmt.Sprint(op.Output)} }

// eachNamed visits the operations that findings name.
func eachNamed(facts *run.Facts, visit func(*history.Op)) {
	var findings []*run.Finding
	for i := range facts.Findings {
		findings = append(findings, &facts.Findings[i])
	}
	for _, p := range facts.Properties {
		if p.Finding != nil {
			findings = append(findings, p.Finding)
		}
	}
	for _, f := range findings {
		for i := range f.Ops {
			visit(&f.Ops[i])
		}
	}
}
