package ops_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func TestCRDTsPrintAsCallsAndAnswers(t *testing.T) {
	for _, c := range []struct {
		got  fmt.Stringer
		want string
	}{
		{ops.CRDT{Kind: ops.Add, Key: "k1", Amount: -5}, "add(k1,-5)"},
		{ops.CRDT{Kind: ops.Total, Key: "k1"}, "total(k1)"},
		{ops.CRDT{Kind: ops.Insert, Key: "k1", Item: "x"}, "insert(k1,x)"},
		{ops.CRDT{Kind: ops.Assign, Key: "k1", Item: "colour", Value: "red"}, `assign(k1,colour,"red")`},
		{ops.CRDTValue{Kind: ops.Total}, "0"},
		{ops.CRDTValue{Kind: ops.Members, Items: []string{"a", "b"}}, "[a b]"},
		{ops.CRDTValue{Kind: ops.Lookup, Items: []string{"colour"}, Values: []string{"red"}}, `{colour: "red"}`},
	} {
		if c.got.String() != c.want {
			t.Errorf("printed %s, want %s", c.got, c.want)
		}
	}
}

func TestCRDTsInPlans(t *testing.T) {
	for _, c := range []struct {
		op    ops.CRDT
		want  []ops.Field
		wrong string
	}{
		{ops.CRDT{Kind: ops.Add, Key: "k1", Amount: 5}, []ops.Field{{"key", "k1"}, {"amount", int64(5)}}, ""},
		{ops.CRDT{Kind: ops.Assign, Key: "k1", Item: "x", Value: "a"}, []ops.Field{{"key", "k1"}, {"item", "x"}, {"value", "a"}}, ""},
		{ops.CRDT{Kind: ops.Remove, Key: "k1", Item: "x"}, []ops.Field{{"key", "k1"}, {"item", "x"}}, ""},
		{ops.CRDT{Kind: ops.Members, Key: "k1"}, []ops.Field{{"key", "k1"}}, ""},
		{ops.CRDT{Kind: ops.Insert, Key: "k1"}, []ops.Field{{"key", "k1"}}, "insert lacks item"},
		{ops.CRDT{Kind: ops.Insert, Item: "x"}, []ops.Field{{"item", "x"}}, "insert lacks key"},
		{ops.CRDT{Kind: ops.Total, Key: "k1", Item: "x"}, []ops.Field{{"key", "k1"}}, "total takes no item"},
		{ops.CRDT{Kind: ops.Total, Key: "k1", Amount: 1}, []ops.Field{{"key", "k1"}}, "total takes no amount"},
		{ops.CRDT{Kind: ops.Insert, Key: "k1", Item: "x", Value: "a"}, []ops.Field{{"key", "k1"}, {"item", "x"}}, "insert takes no value"},
		{ops.CRDT{Key: "k1"}, []ops.Field{{"key", "k1"}}, "the operation is missing"},
	} {
		if got := ops.FieldsOf(c.op); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%#v has the fields %v, want %v", c.op, got, c.want)
		}
		if err := c.op.Check(); (err == nil) != (c.wrong == "") || err != nil && !strings.Contains(err.Error(), c.wrong) {
			t.Errorf("%#v: %v, want %q", c.op, err, c.wrong)
		}
	}
	own := ops.CRDT{Kind: ops.Assign, Key: "k1", Item: "x", Value: "c1#2"}
	if got, _ := ops.Listed(history.ID{Client: 1, N: 2}, own); !reflect.DeepEqual(got, ops.CRDT{Kind: ops.Assign, Key: "k1", Item: "x"}) {
		t.Errorf("%v is listed as %v", own, got)
	}
}
