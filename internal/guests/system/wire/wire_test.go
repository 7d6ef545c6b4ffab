package wire

import (
	"bytes"
	"reflect"
	"testing"
)

func FuzzRoundTrip(f *testing.F) {
	f.Add(byte(Clock), int64(0), int64(-1), int64(1<<63-1), int64(-1<<63), "", []byte{})
	f.Add(byte(Log), int64(2), int64(127), int64(128), int64(0), "name", []byte("data"))
	f.Fuzz(func(t *testing.T, kind byte, id, n, time, addr int64, name string, data []byte) {
		if len(name) > MaxName || len(data) > MaxData {
			t.Skip()
		}
		want := Message{Kind(kind), id, n, time, id ^ n, Addr(addr), Addr(^addr), name, append([]byte{}, data...)}
		batch := Append(nil, &want)
		if Fits(make([]byte, 0, len(batch)-1), &want) {
			t.Errorf("%d bytes are said to fit into one less", len(batch))
		}
		var got Message
		if rest, ok := Next(append(batch, 7), &got); !ok || !bytes.Equal(rest, []byte{7}) || !reflect.DeepEqual(got, want) {
			t.Errorf("decoded %+v, rest %v, ok %t; want %+v", got, rest, ok, want)
		}
		if _, ok := Next(batch[:len(batch)-1], &got); ok {
			t.Error("a truncated message was accepted")
		}
	})
}

func TestOptionsRoundTrip(t *testing.T) {
	for _, first := range []bool{false, true} {
		alone := AloneOptions{Dir: "/d", Deadline: 1, SwitchCost: 2, Late: 3, ErrorMark: "!", Linger: first, Points: !first}
		if got := alone.Message().AloneOptions(); got != alone {
			t.Errorf("decoded %+v, want %+v", got, alone)
		}
		stall := StallOptions{ID: 1, By: 2, OneIn: 3, Sample: 1<<64 - 1, Lines: []string{"a", "bc"}, Always: first, Atomics: !first}
		if got := stall.Message().StallOptions(); !reflect.DeepEqual(got, stall) {
			t.Errorf("decoded %+v, want %+v", got, stall)
		}
	}
}

func FuzzNext(f *testing.F) {
	f.Add([]byte{1, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1})
	f.Add([]byte{1, 0xc0, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1, 2, 'x'}) // lengths whose sum overflows
	f.Add(Append(nil, &Message{Kind: Exit, N: 1, Data: []byte("stack")}))
	f.Fuzz(func(t *testing.T, batch []byte) {
		var m, again Message
		rest, ok := Next(batch, &m)
		if !ok {
			return
		}
		if _, ok := Next(Append(nil, &m), &again); !ok || len(rest) >= len(batch) || !reflect.DeepEqual(m, again) {
			t.Errorf("%+v, encoded again, is %+v; %d of %d bytes are left", m, again, len(rest), len(batch))
		}
	})
}
