package events

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// told is a history in which each operation of the event store is over before the next begins.
type told []history.Op

func (h *told) tell(client int, in ops.EventOp, out ops.EventAnswer) {
	at := uint64(2*len(*h) + 1)
	in.Stream = "s1"
	*h = append(*h, history.Op{ID: history.ID{Client: client, N: len(*h) + 1}, Process: client, Invoked: at, Returned: at + 1,
		Outcome: history.OK, Input: in, Output: out})
}

func (h *told) read(client int, version int64) {
	h.tell(client, ops.EventOp{Kind: ops.ReadStream}, ops.EventAnswer{Version: version})
}

func (h *told) append(client int, expect ops.Expected, version int64) {
	h.tell(client, ops.EventOp{Kind: ops.AppendEvents, Expect: expect, Data: []string{"a"}}, ops.EventAnswer{Version: version, Position: version})
}

func TestLostUpdates(t *testing.T) {
	for name, c := range map[string]struct {
		tell    func(h *told)
		want    string // in the detail; "": none is lost
		checked int
	}{
		"one after the other": {func(h *told) {
			h.read(1, 0)
			h.append(1, ops.AnyVersion, 1)
			h.read(2, 1)
			h.append(2, ops.AnyVersion, 2)
		}, "", 2},
		"both read first": {func(h *told) {
			h.read(1, 0)
			h.read(2, 0)
			h.append(1, ops.AnyVersion, 1)
			h.append(2, ops.AnyVersion, 2)
		},
			"c2#4 append(s1,expect any,[\"a\"]) -> version 2, position 2 was based on version 0, but the stream was at version 1", 2},
		"a conflict": {func(h *told) {
			h.append(1, 0, 1)
			h.tell(2, ops.EventOp{Kind: ops.AppendEvents, Data: []string{"b"}}, ops.EventAnswer{Conflict: true, Version: 1})
		}, "", 1},
		"the expected version is ignored": {func(h *told) { h.append(1, 0, 1); h.append(2, 0, 2) }, "was based on version 0", 2},
		"nothing was read":                {func(h *told) { h.append(1, 0, 1); h.append(2, ops.AnyVersion, 2) }, "", 1},
	} {
		var h told
		c.tell(&h)
		got := judgeUpdates(h)
		if lost := got.Verdict == checker.Violated; lost != (c.want != "") || !strings.Contains(got.Detail, c.want) || got.Checked != c.checked {
			t.Errorf("%s: %v after %d: %q, want %q after %d", name, got.Verdict, got.Checked, got.Detail, c.want, c.checked)
		}
		if got.Verdict == checker.Violated && (len(got.Ops) < 2 || got.Ops[1].ID.Client != 1) {
			t.Errorf("%s: the evidence %v lacks the append that was missed", name, got.Ops)
		}
	}
}
