package planfile

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Operations on event stores share their verbs with stores and logs, and are told apart by their fields.
func TestOperationsOnEventStores(t *testing.T) {
	for _, c := range []struct {
		text string
		want ops.EventOp
	}{
		{"append: {stream: s1}", ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: ops.AnyVersion}},
		{"append: {stream: s1, expect: none, data: [a, b]}", ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: ops.NoStream, Data: []string{"a", "b"}}},
		{"append: {stream: s1, version: 3}", ops.EventOp{Kind: ops.AppendEvents, Stream: "s1", Expect: 3}},
		{"read: {stream: s1, from: 3, limit: 10, backwards: true}", ops.EventOp{Kind: ops.ReadStream, Stream: "s1", From: 3, Limit: 10, Backwards: true}},
		{"read_all: {}", ops.EventOp{Kind: ops.ReadAll}},
		{"read_all: {from: 7, wait: 1s}", ops.EventOp{Kind: ops.ReadAll, From: 7, Wait: time.Second}},
	} {
		p, err := Decode("p.yaml", []byte(listing(c.text)))
		if err != nil {
			t.Errorf("%s: %v", c.text, err)
			continue
		}
		want := []faults.Call{faults.CallOf(history.ID{Client: 1, N: 1}, c.want, sim.Time(time.Second))}
		if !reflect.DeepEqual(p.Workload.Calls, want) {
			t.Errorf("%s is read as %#v, want %#v", c.text, p.Workload.Calls, want)
		}
		text, err := Encode(p)
		if again, errAgain := Decode("p.yaml", text); err != nil || errAgain != nil || !reflect.DeepEqual(again, p) {
			t.Errorf("%s is written as %s (%v, %v)", c.text, text, err, errAgain)
		}
	}
	for text, want := range map[string]string{
		"append: {stream: s1, version: -1}":              "version must be at least 1",
		"append: {stream: s1, version: 3, expect: none}": "version must be at least 1 and excludes expect",
		"append: {stream: s1, expect: some}":             "none",
		"read_all: {stream: s1}":                         `read_all has no key "stream"`,
	} {
		_, err := DecodeFor("p.yaml", []byte(listing(text)), func(string) ops.Vocabulary { return ops.Events() })
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}

// listing is a plan whose workload is one operation.
func listing(op string) string { return head + "workload:\n  - {op: c1#1, " + op + ", at: 1s}\n" }
