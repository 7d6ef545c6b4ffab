package note

import (
	"reflect"
	"strings"
	"testing"

	"distsim/sim/history/ops"
)

func TestOperationsOfServicesNeedNoRegistration(t *testing.T) {
	type (
		flake   int64
		uuid    [2]byte
		state   string
		receipt struct{ number int }
	)
	var e Encoder
	var d Decoder
	pass := func(n *Note) any {
		data, err := e.Encode(n)
		if err != nil {
			t.Fatal(err)
		}
		got, err := d.Decode(data)
		if err != nil {
			t.Fatal(err)
		}
		return got.Value
	}
	for _, c := range []struct{ input, output, want any }{
		{ops.Submit{ID: "a"}, true, true},
		{ops.Submit{ID: "a"}, receipt{1}, "ok"},
		{ops.Submit{ID: "a"}, struct{}{}, "ok"},
		{ops.Submit{ID: "a"}, (*struct{ N int })(nil), "ok"},
		{ops.Effects{Of: "charge"}, []string(nil), []string(nil)},
		{ops.Effects{Of: "charge"}, []state{"a"}, []string{"a"}},
		{ops.Atomic{ID: "a", Participants: []string{"p"}}, ops.Aborted, ops.Aborted},
		{ops.Decisions{At: "p"}, map[string]ops.Decision(nil), map[string]ops.Decision{}},
		{ops.Decisions{At: "p"}, map[string]state{"a": "aborted"}, map[string]string{"a": "aborted"}},
		{ops.FencedWrite{Lock: "l", Token: 1}, false, false},
		{ops.AcceptedTokens{Lock: "l"}, []uint64{1}, []uint64{1}},
		{ops.NextID{Count: 1}, flake(-7), int64(-7)},
		{ops.NextID{Count: 1}, uuid{1, 2}, []byte{1, 2}},
		{ops.NextID{Count: 2}, []uuid{{1, 2}, {3, 4}}, [][]byte{{1, 2}, {3, 4}}},
		{ops.NextID{Count: 1}, ops.Issued{IDs: []flake{7}, By: "n1"}, ops.Issued{IDs: []int64{7}, By: "n1"}},
	} {
		if got := pass(&Note{Value: c.input}); !reflect.DeepEqual(got, c.input) {
			t.Errorf("the input %#v arrives as %#v", c.input, got)
		}
		if got := pass(&Note{Value: Output(c.input, c.output)}); !reflect.DeepEqual(got, c.want) {
			t.Errorf("the output %#v of %v arrives as %#v, want %#v", c.output, c.input, got, c.want)
		}
	}
	if _, err := e.Encode(&Note{Value: Output(ops.LogRead{}, flake(7))}); err == nil || !strings.Contains(err.Error(), "gob.Register") {
		t.Errorf("an unregistered output of another operation: got %v, want advice to register it", err)
	}
}
