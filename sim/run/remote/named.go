package remote

import (
	"fmt"
	"maps"
	"slices"

	"distsim/checker/spec"
	"distsim/internal/checking/visualize"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/run"
)

// reportedTypes are the inputs and outputs whose fields reports and shrinking read. The operations that findings name
// keep these types in the other process, so that simctl describes a failure as go test does.
// Transactions are sent separately, in the form that older builds read.
func reportedTypes() typeTable {
	return typesOf(
		ops.Kafka{}, ops.KafkaResult{}, ops.Lock{}, ops.LockResult{},
		ops.Effects{}, []string{}, ops.Decisions{}, map[string]ops.Decision{}, map[string]string{},
		spec.RegisterOp[int64]{}, spec.RegisterOp[uint64]{}, spec.RegisterOp[string]{}, visualize.Described(""),
	)
}

// packNamed packs the operations that findings name, if their input or output has one of the reportedTypes.
func packNamed(findings []run.Finding) []typedOp {
	if len(findings) == 0 {
		return nil
	}
	packer := request{Types: slices.Collect(maps.Keys(reportedTypes()))}
	var packed []typedOp
	for i := range findings {
		packed = append(packed, packer.pack(findings[i].Ops)...)
	}
	return slices.DeleteFunc(packed, func(op typedOp) bool { return op.Input.Type == "" && op.Output.Type == "" })
}

// restoreNamed puts values in place of the texts of the operations that findings name. An operation stays as it is if
// its values cannot be read, as when the other build has changed their type.
func restoreNamed(packed []typedOp, facts *run.Facts) {
	if len(packed) == 0 {
		return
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
	eachNamed(facts, func(op *history.Op) {
		if typed, ok := restored[wordingOf(*op)]; ok {
			op.Input, op.Output, op.Asked = typed.Input, typed.Output, typed.Asked
		}
	})
}

// wording identifies an operation of a finding. Its ID is not enough, because each checker may simplify it differently.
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
