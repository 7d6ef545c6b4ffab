package recorded

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/internal/jepsen"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Write writes a history as JSON lines, in the order of time. Read takes those of key-value stores,
// transactions, sets, counters and logs back. Operations that have no model are written as they are
// printed, for people and scripts, with names such as call/acquire, so that Read does not take them for
// those of a model.
func Write(w io.Writer, h []history.Op) error {
	type line struct {
		at uint64
		object
	}
	lines := make([]line, 0, 2*len(h))
	ask, hear := asked, heard
	if jepsen.Spells(h) {
		ask, hear = askedAsJepsen, heardAsJepsen
	}
	for i := range h {
		o := &h[i]
		asked := ask(o)
		asked.Process, asked.Type = value(o.Process), "invoke"
		if o.Process != o.ID.Client {
			asked.Continues = value(o.ID.Client)
		}
		lines = append(lines, line{o.Invoked, asked})
		if o.Outcome != history.Unknown {
			lines = append(lines, line{o.Returned, hear(asked, o)})
		}
	}
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(a.at, b.at) })
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	for i := range lines {
		if err := e.Encode(&lines[i].object); err != nil {
			return err
		}
	}
	return nil
}

// asked is what an operation asks for.
func asked(call *history.Op) object {
	in := call.Input
	op, ok := in.(ops.Op)
	if !ok {
		name, rest, _ := strings.Cut(history.Call(in), "(")
		if typ := fmt.Sprintf("%T", in); typ != "spec.MutexOp" && !strings.HasPrefix(typ, "spec.RegisterOp[") {
			name = "call/" + name
		}
		return object{F: name, Value: value(strings.TrimSuffix(rest, ")"))}
	}
	return askedOfMap(op)
}

func askedOfMap(op ops.Op) object {
	o := object{F: op.Kind.String(), Key: value(op.Key)}
	switch op.Kind {
	case ops.Put, ops.Append:
		o.Value = value(op.Value)
	case ops.CAS:
		o.Value = value([]string{op.Expect, op.Value})
	}
	return o
}

// heard is how an operation ended.
func heard(o object, op *history.Op) object {
	o.Type = "ok"
	if op.Outcome == history.Failed {
		o.Type = "fail"
		return o
	}
	in, asked := op.Input.(ops.Op)
	out, ok := op.Output.(ops.Result)
	versions, several := op.Output.(ops.Versions)
	switch {
	case several && len(versions.Values) > 1:
		o.Value, o.Siblings = value(versions.Values), value(true)
	case several && len(versions.Values) == 1:
		o.Value = value(versions.Values[0])
	case several:
	case !ok || !asked:
		o.Value = value(history.Call(op.Output))
	case in.Kind == ops.Get && out.Found:
		o.Value = value(out.Value)
	case in.Kind == ops.CAS && !out.OK:
		o.Type, o.Saw = "fail", json.RawMessage("null")
		if out.Found {
			o.Saw = value(out.Value)
		}
	}
	return o
}

func askedAsJepsen(op *history.Op) object {
	line := jepsen.Spell(op, false)
	o := object{F: line.F, Value: value(line.Value)}
	if line.Key != nil {
		o.Key = value(line.Key)
	}
	if line.Final {
		o.Final = value(true)
	}
	if line.Rewind {
		o.Rewind = value(true)
	}
	return o
}

func heardAsJepsen(o object, op *history.Op) object {
	if o.Type = "fail"; op.Outcome == history.OK {
		line := jepsen.Spell(op, true)
		o.Type, o.Value = "ok", value(line.Value)
		if line.Final {
			o.Final = value(true)
		}
	}
	return o
}

// value is a number, a text, or a list or map of those in JSON.
func value(v any) json.RawMessage { return json.RawMessage(jepsen.Encode(v)) }
