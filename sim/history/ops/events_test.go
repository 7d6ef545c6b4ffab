package ops_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func TestEventOpsInPlans(t *testing.T) {
	for _, c := range []struct {
		op    ops.EventOp
		want  []ops.Field
		print string
	}{
		{ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: ops.AnyVersion, Data: []string{"a"}},
			[]ops.Field{{"stream", "s1"}, {"data", []string{"a"}}}, `append(s1,expect any,["a"])`},
		{ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: ops.NoStream},
			[]ops.Field{{"stream", "s1"}, {"expect", "none"}}, `append(s1,expect none,[])`},
		{ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: 3},
			[]ops.Field{{"stream", "s1"}, {"version", int64(3)}}, `append(s1,expect 3,[])`},
		{ops.EventOp{Kind: ops.ReadStream, Stream: "s1", From: 4, Limit: 2, Backwards: true},
			[]ops.Field{{"stream", "s1"}, {"from", int64(4)}, {"limit", int64(2)}, {"backwards", true}}, "read(s1,from 4,limit 2,backwards)"},
		{ops.EventOp{Kind: ops.ReadAll, From: 7, Wait: time.Second},
			[]ops.Field{{"from", int64(7)}, {"wait", time.Second}}, "read_all(from 7,wait 1s)"},
	} {
		if got := ops.FieldsOf(c.op); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v has the fields %v, want %v", c.op, got, c.want)
		}
		if got := ops.Clone(c.op); got.(ops.EventOp).Expect != c.op.Expect {
			t.Errorf("%v became %v", c.op, got)
		}
		if c.op.String() != c.print || c.op.Check() != nil {
			t.Errorf("printed %v, want %v; %v", c.op, c.print, c.op.Check())
		}
	}
}

func TestMistakesInEventOps(t *testing.T) {
	for _, c := range []struct {
		op   ops.EventOp
		want string
	}{
		{ops.EventOp{}, "the operation is missing"},
		{ops.EventOp{Kind: ops.ReadStream}, "read lacks stream"},
		{ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: -2}, "version must be at least 1"},
		{ops.EventOp{Kind: ops.ReadAll, From: -1}, "from must not be negative"},
		{ops.EventOp{Kind: ops.ReadAll, Limit: -1}, "limit must not be negative"},
		{ops.EventOp{Kind: ops.ReadAll, Wait: -1}, "wait must not be negative"},
	} {
		if err := c.op.Check(); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%#v: %v, want %q", c.op, err, c.want)
		}
	}
	id := history.ID{Client: 1, N: 2}
	own := ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Data: []string{"c1#2"}}
	if got, _ := ops.Listed(id, own); got.(ops.EventOp).Data != nil {
		t.Errorf("%v is listed as %v, with its own name", own, got)
	}
}
