package ops_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

var (
	transfer = ops.Transaction{Legs: []ops.Leg{{Account: "a1", Amount: -30}, {Account: "a4", Amount: 30}}}
	audit    = ops.Transaction{Legs: []ops.Leg{{Account: "a1"}, {Account: "a2"}}}
)

func TestFieldsOfOperations(t *testing.T) {
	for _, c := range []struct {
		op   ops.Operation
		verb string
		want []ops.Field
	}{
		{ops.Op{Kind: ops.Get, Key: "k1"}, "get", []ops.Field{{"key", "k1"}}},
		{ops.Op{Kind: ops.CAS, Key: "k1", Expect: "a", Value: "b"}, "cas", []ops.Field{{"key", "k1"}, {"expect", "a"}, {"value", "b"}}},
		{transfer, "transfer", []ops.Field{{"", transfer.Legs}}},
		{audit, "audit", []ops.Field{{"", []string{"a1", "a2"}}}},
		{ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: time.Second}, "acquire", []ops.Field{{"lock", "l1"}, {"wait", time.Second}}},
		{ops.Lock{Kind: ops.Release, Name: "l1", Token: 7}, "release", []ops.Field{{"lock", "l1"}, {"token", int64(7)}}},
		{ops.NextID{Count: 1}, "next_id", nil},
		{ops.NextID{Count: 500}, "next_id", []ops.Field{{"count", int64(500)}}},
		{ops.LogAppend{Record: "x"}, "append", []ops.Field{{"record", "x"}}},
		{ops.LogRead{}, "read", nil},
	} {
		if got := ops.FieldsOf(c.op); c.op.Verb() != c.verb || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v is %s %v, want %s %v", c.op, c.op.Verb(), got, c.verb, c.want)
		}
		if got := ops.Clone(c.op); !reflect.DeepEqual(got, c.op) {
			t.Errorf("Clone gives %#v, want %#v", got, c.op)
		}
		if err := c.op.Check(); err != nil {
			t.Errorf("%v: %v", c.op, err)
		}
	}
}

func TestCloneSharesNoAccounts(t *testing.T) {
	for _, op := range []ops.Transaction{transfer, audit} {
		ops.Clone(op).(ops.Transaction).Legs[0].Account = "changed"
		if op.Legs[0].Account != "a1" {
			t.Errorf("a change of the copy changed %v", op)
		}
	}
}

func TestEveryVerbOfAVocabularyIsItsOwn(t *testing.T) {
	for _, voc := range ops.Vocabularies() {
		seen := map[string]bool{}
		for _, verb := range voc.Verbs() {
			if seen[verb] || verb == "op" || verb == "at" {
				t.Errorf("%v: the verb %s is taken", voc.Verbs(), verb)
			}
			seen[verb] = true
		}
	}
	if kv := ops.KV(); !kv.Has(ops.Op{Kind: ops.Append}) || kv.Has(ops.LogAppend{}) || kv.Has(transfer) {
		t.Error("KV must have its own append, and nothing of others")
	}
}

func TestMistakesInOperations(t *testing.T) {
	for _, c := range []struct {
		op   ops.Operation
		want string
	}{
		{ops.Op{}, "the operation is missing"},
		{ops.Op{Kind: ops.Get}, "get lacks key; write key: k1"},
		{ops.Op{Kind: ops.Get, Key: "k", Value: "x"}, "a get takes no value"},
		{ops.Op{Kind: ops.Put, Key: "k", Expect: "x"}, "a put takes no expect"},
		{ops.Transaction{}, "it names no account"},
		{ops.Transaction{Legs: []ops.Leg{{Account: "a1"}, {Account: "a1"}}}, `account "a1" is empty or listed twice`},
		{ops.Transaction{Legs: []ops.Leg{{Account: "a1", Amount: 5}}}, "add up to 5, want 0"},
		{ops.Transaction{Legs: []ops.Leg{{Account: "a1", Amount: 1 << 50}, {Account: "a2", Amount: -1 << 50}}}, "more than a plan can move"},
		{ops.Lock{Name: "l1"}, "the operation is missing"},
		{ops.Lock{Kind: ops.Try}, "try lacks lock; write lock: l1"},
		{ops.Lock{Kind: ops.Try, Name: "l1", Wait: 1}, "try takes no wait"},
		{ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: -1}, "wait is -1ns"},
		{ops.Lock{Kind: ops.Acquire, Name: "l1", Token: 1}, "acquire takes no token"},
		{ops.Lock{Kind: ops.Release, Name: "l1", Token: 1 << 63}, "token is"},
		{ops.NextID{}, "want 1 …"},
		{ops.NextID{Count: 1_000_001}, "want 1 …"},
	} {
		if err := c.op.Check(); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%#v: %v, want %s", c.op, err, c.want)
		}
	}
}

// A client may fill in what the list leaves out, and nothing else.
func TestFits(t *testing.T) {
	for _, c := range []struct {
		listed, asked ops.Operation
		want          bool
	}{
		{ops.Op{Kind: ops.Put, Key: "k1"}, ops.Op{Kind: ops.Put, Key: "k1", Value: "c1#1"}, true},
		{ops.Op{Kind: ops.Put, Key: "k1", Value: "x"}, ops.Op{Kind: ops.Put, Key: "k1", Value: "c1#1"}, false},
		{ops.Op{Kind: ops.Put, Key: "k1"}, ops.Op{Kind: ops.Put, Key: "k2"}, false},
		{ops.Op{Kind: ops.Put, Key: "k1"}, ops.Op{Kind: ops.Append, Key: "k1"}, false},
		{ops.Op{Kind: ops.Append, Key: "k1"}, ops.LogAppend{Record: "k1"}, false},
		{transfer, transfer, true},
		{transfer, audit, false},
		{ops.Lock{Kind: ops.Acquire, Name: "l1"}, ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: time.Second}, true},
	} {
		if got := ops.Fits(c.listed, c.asked); got != c.want {
			t.Errorf("%v was asked for %v: %v, want %v", c.asked, c.listed, got, c.want)
		}
	}
}

// What is only true of the run that was recorded is left out of its list.
func TestListed(t *testing.T) {
	id := history.ID{Client: 1, N: 2}
	for _, c := range []struct {
		input any
		want  ops.Operation
	}{
		{ops.Op{Kind: ops.Put, Key: "k1", Value: "c1#2"}, ops.Op{Kind: ops.Put, Key: "k1"}},
		{ops.Op{Kind: ops.Put, Key: "k1", Value: "c1#1"}, ops.Op{Kind: ops.Put, Key: "k1", Value: "c1#1"}},
		{ops.Op{Kind: ops.CAS, Key: "k1", Value: "c1#2"}, ops.Op{Kind: ops.CAS, Key: "k1", Value: "c1#2"}},
		{ops.Op{Kind: ops.CAS, Key: "k1", Expect: "a", Value: "c1#2"}, ops.Op{Kind: ops.CAS, Key: "k1", Expect: "a"}},
		{ops.Lock{Kind: ops.Release, Name: "l1", Token: 7}, ops.Lock{Kind: ops.Release, Name: "l1"}},
		{ops.LogAppend{Record: "c1#2"}, ops.LogAppend{}},
		{transfer, transfer},
		{"something", nil},
	} {
		if got, ok := ops.Listed(id, c.input); !reflect.DeepEqual(got, c.want) || ok != (c.want != nil) {
			t.Errorf("%v is listed as %v, want %v", c.input, got, c.want)
		}
	}
}

func TestNextIDShowsOnlyACountThatWasGiven(t *testing.T) {
	for count, want := range map[int]string{0: "next_id()", 1: "next_id(1)"} {
		if got := (ops.NextID{Count: count}).String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
