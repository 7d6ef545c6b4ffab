package sim

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

type listCell struct {
	N    int
	Next *listCell
}

type badSummary struct{ cell *listCell }

func (b badSummary) Summary() string { return fmt.Sprint(b.cell.N) }

func TestSummaryShowsNoInternals(t *testing.T) {
	type private struct {
		from NodeID
		to   ReplyTo
		wait time.Duration
		acks map[NodeID]bool
		any  any
	}
	type public struct {
		To   ReplyTo
		Cell *listCell
		Env  *Env
		Done func()
	}
	client := ReplyTo{node: Client(2), call: 7}
	for _, c := range []struct {
		m    Message
		want string
	}{
		{private{Client(1), client, time.Second, map[NodeID]bool{Server(10): true, Server(2): false}, []NodeID{Client(3)}},
			"{from:c1 to:c2 wait:1s acks:map[n2:false n10:true] any:[c3]}"},
		{&public{client, &listCell{1, &listCell{N: 2}}, &Env{}, func() {}}, "{To:c2 Cell:{N:1 Next:{N:2 Next:<nil>}} Env:sim.Env Done:func}"},
		{badSummary{}, "(Summary panicked: runtime error: invalid memory address or nil pointer dereference)"},
	} {
		if got := Summary(c.m); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestSummaryOfPlainDataIsLikeFmt(t *testing.T) {
	type data struct {
		Text  string
		Bytes []byte
		Ratio float64
		Err   error
		Keys  map[int]string
		Pair  [2]bool
		Inner struct{ N int8 }
	}
	for _, m := range []Message{data{}, data{"a b", []byte{1, 200}, 0.5, errors.New("no"), map[int]string{10: "x", -1: "y", 2: ""}, [2]bool{true}, struct{ N int8 }{-3}}, 7, "text", Server(1)} {
		if got, want := Summary(m), fmt.Sprintf("%+v", m); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestSummaryOfACycleEnds(t *testing.T) {
	ring := &listCell{N: 1}
	ring.Next = ring
	if got := Summary(ring); !strings.Contains(got, "…") || len(got) > 1000 {
		t.Errorf("got %d bytes: %.200s", len(got), got)
	}
}

// editor sends a list and then edits it in place, while the message waits for a sync or is in flight.
type editor struct{ sync bool }

func (e editor) Step(env *Env, _ NodeID, m Message) {
	if _, boot := m.(Boot); !boot || env.ID() != Server(1) {
		return
	}
	if e.sync {
		file := env.File("log")
		_ = file.Append([]byte("x")) // no disk fault is injected
		file.Sync()
	}
	list := []int{1, 2, 3}
	env.Send(Server(2), list)
	list[0] = 0
}

func TestRecordsShowMessagesAsSent(t *testing.T) {
	for _, sync := range []bool{false, true} {
		w := New(Config{Records: true})
		for range 2 {
			w.AddServer(func() Node { return editor{sync} })
		}
		w.RunUntil(Time(time.Second))
		var texts []string
		for _, r := range w.Trace().Records() {
			if r.Message() != 0 {
				texts = append(texts, r.Text)
			}
		}
		if got := strings.Join(texts, " "); got != "[1 2 3] [1 2 3]" {
			t.Errorf("sync %v: the send and the delivery read %s, want [1 2 3] twice", sync, got)
		}
	}
}
