// Package jepsen spells transactions, and operations on sets, counters and logs, as Jepsen's workloads do.
// The writers of histories in EDN and in JSON share it, and package recorded reads both.
//
// It also reads the lines that a native program appends to $SIM_HISTORY (event.go), and makes values of package ops
// of them (ordinary.go, json.go).
package jepsen

import (
	"encoding/json"
	"fmt"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Keyword is a keyword of EDN without its colon. In JSON it is a string.
type Keyword string

// Line is what an invocation or a completion says about its operation.
type Line struct {
	F      string
	Value  any  // nil, bool, int64, json.Number, string, Keyword, []any or map[string]any
	Key    any  // nil unless a client has recorded one
	Final  bool // :final?
	Rewind bool // :seek-to-beginning?
}

// Spells reports whether all operations belong to one workload that Spell knows.
func Spells(h []history.Op) bool {
	for i := range h {
		if w := workload(&h[i]); w == "" || w != workload(&h[0]) {
			return false
		}
	}
	return true
}

func workload(o *history.Op) string {
	switch in := o.Input.(type) {
	case Call:
		return "recorded"
	case ops.Txn:
		return "txn"
	case ops.Kafka:
		return "kafka"
	case ops.CRDT:
		switch in.Kind {
		case ops.Insert, ops.Members:
			return "set"
		case ops.Add, ops.Total:
			return "counter"
		}
	}
	return ""
}

// Spell is the invocation of an operation, or its successful completion. See Spells.
func Spell(o *history.Op, answered bool) Line {
	var output any
	if answered {
		output = o.Output
	}
	switch in := o.Input.(type) {
	case Call:
		return asRecorded(in, output)
	case ops.Txn:
		out, _ := output.(ops.TxnResult)
		return Line{F: "txn", Value: steps(in, out.Reads)}
	case ops.Kafka:
		out, _ := output.(ops.KafkaResult)
		return onLogs(in, out, answered)
	}
	return onCRDT(o.Input.(ops.CRDT), output)
}

// asRecorded gives back the line of a native program. A compare-and-set that has found another value returns false.
func asRecorded(in Call, output any) Line {
	out, answered := output.(Reply)
	value := in.Value
	if out.Saw != "" {
		value = "false"
	} else if answered {
		value = out.Value
	}
	line := Line{F: in.F, Key: withIntegers(in.Key.decode()), Value: withIntegers(value.decode()), Final: in.Final || out.Final, Rewind: in.Rewind}
	if all, ok := line.Value.([]any); ok && (in.F == "txn" || in.F == "send" || in.F == "poll") {
		for _, step := range all {
			if parts, ok := step.([]any); ok && len(parts) > 0 {
				parts[0] = Keyword(fmt.Sprint(parts[0]))
			}
		}
	}
	return line
}

func withIntegers(v any) any {
	return withNumbers(v, func(n json.Number) any {
		if i, err := n.Int64(); err == nil {
			return i
		}
		return n
	})
}

// steps is [[:r key value] [:w key value] [:append key value]].
func steps(t ops.Txn, reads []ops.TxnRead) []any {
	all := []any{}
	for _, s := range t.Steps {
		f, value := Keyword("r"), any(nil)
		switch {
		case s.Kind == ops.StepWrite:
			f, value = "w", s.Value
		case s.Kind == ops.StepAppend:
			f, value = "append", s.Value
		case len(reads) > 0:
			value, reads = returned(reads[0]), reads[1:]
		}
		all = append(all, []any{f, s.Key, value})
	}
	return all
}

func returned(r ops.TxnRead) any {
	switch {
	case r.Value != "":
		return r.Value
	case len(r.List) > 0:
		return vector(r.List)
	}
	return nil
}

// onCRDT has Jepsen's independent keys: [key value].
func onCRDT(in ops.CRDT, output any) Line {
	f, value := "read", any(nil)
	switch out, answered := output.(ops.CRDTValue); {
	case in.Kind == ops.Insert:
		f, value = "add", in.Item
	case in.Kind == ops.Add:
		f, value = "add", in.Amount
	case answered && in.Kind == ops.Members:
		value = vector(out.Items)
	case answered:
		value = out.Total
	}
	return Line{F: f, Value: []any{in.Key, value}}
}

// onLogs adds what Jepsen's clients do not record: the offsets that a poll asks for, and the operations
// on committed offsets.
func onLogs(in ops.Kafka, out ops.KafkaResult, answered bool) Line {
	switch in.Kind {
	case ops.Send:
		if answered {
			return oneStep("send", in.Key, []any{out.Offset, in.Message})
		}
		return oneStep("send", in.Key, in.Message)
	case ops.Poll:
		if answered {
			return oneStep("poll", messages(out.Messages))
		} else if len(in.Offsets) > 0 {
			return oneStep("poll", offsets(in.Offsets))
		}
		return oneStep("poll")
	case ops.CommitOffsets:
		return Line{F: "commit-offsets", Value: offsets(in.Offsets)}
	case ops.ListOffsets:
		if answered {
			return Line{F: "list-committed-offsets", Value: offsets(out.Offsets)}
		}
		return Line{F: "list-committed-offsets", Value: vector(in.Keys)}
	case ops.AssignKeys:
		return Line{F: "assign", Value: vector(in.Keys), Rewind: in.Rewind}
	}
	return Line{F: "subscribe", Value: vector(in.Keys)}
}

// oneStep is an operation whose value is [[f args…]].
func oneStep(f string, args ...any) Line {
	return Line{F: f, Value: []any{append([]any{Keyword(f)}, args...)}}
}

// messages is {key [[offset message] …]}.
func messages(all []ops.KafkaMessage) map[string]any {
	byKey := map[string]any{}
	for _, m := range all {
		pairs, _ := byKey[m.Key].([]any)
		byKey[m.Key] = append(pairs, []any{m.Offset, m.Message})
	}
	return byKey
}

func offsets(all []ops.KeyOffset) map[string]any {
	byKey := map[string]any{}
	for _, o := range all {
		byKey[o.Key] = o.Offset
	}
	return byKey
}

func vector(texts []string) []any {
	v := make([]any, len(texts))
	for i := range texts {
		v[i] = texts[i]
	}
	return v
}
