package remote

import (
	"fmt"
	"maps"
	"slices"

	"distsim/checker/spec"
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
		spec.RegisterOp[int64]{}, spec.RegisterOp[uint64]{}, spec.RegisterOp[string]{},
	)
}

// packNamed packs the operations that findings name, if their inputs have one of the reportedTypes.
func packNamed(findings []run.Finding) []typedOp {
	if len(findings) == 0 {
		return nil
	}
	packer := request{Types: slices.Collect(maps.Keys(reportedTypes()))}
	var packed []typedOp
	for i := range findings {
		packed = append(packed, packer.pack(findings[i].Ops)...)
	}
	return slices.DeleteFunc(packed, func(op typedOp) bool { return op.Input.Type == "" })
}

// restoreNamed puts values in place of the texts of the operations that findings name.
func restoreNamed(packed []typedOp, facts *run.Facts) error {
	if len(packed) == 0 {
		return nil
	}
	typed, err := reportedTypes().unpack(packed)
	if err != nil {
		return err
	}
	eachNamed(facts, func(op *history.Op) {
		i := slices.IndexFunc(typed, func(other history.Op) bool { return readAlike(*op, other) })
		if i >= 0 {
			op.Input, op.Output = typed[i].Input, typed[i].Output
		}
	})
	return nil
}

// readAlike reports whether two operations have the same ID and texts. Two checkers may each have simplified an
// operation in their own way, and the plain value of a register may print differently from the test's own type.
func readAlike(a, b history.Op) bool {
	return a.ID == b.ID && a.Call() == b.Call() && fmt.Sprint(a.Output) == fmt.Sprint(b.Output)
}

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
