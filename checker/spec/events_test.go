package spec_test

import (
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

func TestEvents(t *testing.T) {
	add := func(expect ops.Expected, data ...string) ops.EventOp {
		return ops.EventOp{Kind: ops.AppendEvents, Stream: "s", Expect: expect, Data: data}
	}
	at := func(version, position int64) ops.EventAnswer {
		return ops.EventAnswer{Version: version, Position: position}
	}
	clash := func(version int64) ops.EventAnswer { return ops.EventAnswer{Conflict: true, Version: version} }
	saw := func(a ops.EventAnswer, versions ...int64) ops.EventAnswer {
		for _, v := range versions {
			a.Events = append(a.Events, ops.Event{Position: v, Stream: "s", Version: v, Data: string(rune('a' + v - 1))})
		}
		return a
	}
	then := func(in ops.EventOp, out ops.EventAnswer) history.Op { return histories.Done(3, 1, 4, 5, in, out) }
	next := func(expect ops.Expected, data string, out ops.EventAnswer) history.Op {
		return then(add(expect, data), out)
	}
	read, all := ops.EventOp{Kind: ops.ReadStream, Stream: "s"}, ops.EventOp{Kind: ops.ReadAll, From: 2, Limit: 1}
	back := ops.EventOp{Kind: ops.ReadStream, Stream: "s", From: 2, Backwards: true}
	ab := histories.Done(1, 1, 1, 2, add(ops.NoStream, "a", "b"), at(2, 2))
	lost := histories.Doubt(2, 1, 3, add(2, "c"))
	for _, c := range []struct {
		name string
		want string // the anomaly; "": it holds
		h    []history.Op
	}{
		{"both events are read", "", []history.Op{ab, then(read, saw(at(2, 0), 1, 2))}},
		{"all events from a position", "", []history.Op{ab, then(all, saw(at(0, 2), 2))}},
		{"backwards", "", []history.Op{ab, then(back, saw(at(2, 0), 2, 1))}},
		{"half an append", "missing events", []history.Op{ab, then(read, saw(at(1, 0), 1))}},
		{"an event is missing in the middle", "unexplainable answer", []history.Op{ab, lost, then(read, saw(at(3, 0), 1, 3))}},
		{"the wrong order", "unexplainable answer", []history.Op{ab, then(read, saw(at(2, 0), 2, 1))}},
		{"an acknowledged append is lost", "missing events", []history.Op{ab, then(read, at(0, 0))}},
		{"beyond the limit", "unexplainable answer", []history.Op{ab, lost, then(all, saw(at(0, 3), 2, 3))}},
		{"an append in doubt took effect", "", []history.Op{ab, lost, then(read, saw(at(3, 0), 1, 2, 3))}},
		{"an append in doubt did not", "", []history.Op{ab, lost, then(read, saw(at(2, 0), 1, 2))}},
		{"it took effect twice", "unexplainable answer", []history.Op{ab, lost, next(ops.AnyVersion, "d", at(5, 5))}},
		{"a version is given twice", "unexplainable answer", []history.Op{ab, next(ops.AnyVersion, "c", at(2, 3))}},
		{"a gap between versions", "unexplainable answer", []history.Op{ab, next(ops.AnyVersion, "c", at(4, 3))}},
		{"a position is given twice", "two events at one position", []history.Op{ab, next(ops.AnyVersion, "c", at(3, 2))}},
		{"a conflict", "", []history.Op{ab, next(ops.NoStream, "c", clash(2))}},
		{"a conflict with another version", "missing events", []history.Op{ab, next(ops.NoStream, "c", clash(1))}},
		{"a conflict without reason", "unexplainable answer", []history.Op{ab, next(2, "c", clash(2))}},
		{"none yet means any", "unexplainable answer", []history.Op{ab, next(ops.NoStream, "c", at(3, 3))}},
	} {
		results, err := checker.Linearizable(c.h, spec.Events(), 0)
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		if r := results[0]; (r.Verdict == checker.Holds) != (c.want == "") || r.Anomaly != c.want {
			t.Errorf("%s: %v: %s; want %q", c.name, r.Verdict, r.Detail, c.want)
		}
	}
}
