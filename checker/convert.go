package checker

import (
	"cmp"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"distsim/internal/check/visualize"
	"distsim/sim/history"
)

// ToPorcupine converts a history to Porcupine's operations, and leaves out the failed ones. Call and Return are the
// sequence numbers of the history, ClientId numbers the client processes from 0, and Metadata is the [history.ID]. An
// operation of unknown outcome has a nil Output, and returns at math.MaxInt64.
func ToPorcupine(h []history.Op) []porcupine.Operation {
	clients := visualize.Rows(h)
	list := make([]porcupine.Operation, 0, len(h))
	for i := range h {
		o := &h[i]
		if o.Outcome == history.Failed {
			continue
		}
		op := porcupine.Operation{ClientId: clients[o.Process], Input: o.Input, Call: int64(o.Invoked), Return: math.MaxInt64, Metadata: o.ID}
		if o.Outcome == history.OK {
			op.Output, op.Return = o.Output, int64(o.Returned)
		}
		list = append(list, op)
	}
	return list
}

// FromPorcupine converts Porcupine's operations to a history, sorted by invocation. An operation with a nil
// Output that returns at math.MaxInt64 has an unknown outcome, and all others are OK.
//
// Only the order of times is kept. As in Porcupine, operations that overlap or touch are concurrent, even with
// one ClientId. An operation is named by its Metadata if that is a [history.ID]; otherwise ClientId 0 is c1.
func FromPorcupine(ops []porcupine.Operation) []history.Op {
	h := make([]history.Op, len(ops))
	for n, event := range eventsOf(ops) {
		o, op := &h[event.Id], &ops[event.Id]
		switch {
		case event.Kind == porcupine.CallEvent:
			o.ID, _ = op.Metadata.(history.ID)
			o.Process, o.Input, o.Invoked = op.ClientId+1, op.Input, uint64(n)+1
		case op.Output != nil || op.Return != math.MaxInt64:
			o.Outcome, o.Output, o.Returned = history.OK, op.Output, uint64(n)+1
		}
	}
	slices.SortFunc(h, func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	nameOperations(h)
	separateProcesses(h)
	return h
}

// eventsOf lists calls and returns by time, and at one time calls first. Id is an index of ops.
func eventsOf(ops []porcupine.Operation) []porcupine.Event {
	events := make([]porcupine.Event, 2*len(ops))
	for i, op := range ops {
		event := porcupine.Event{ClientId: op.ClientId, Kind: porcupine.CallEvent, Value: op.Input, Id: i, Metadata: op.Metadata}
		events[i] = event
		event.Kind, event.Value = porcupine.ReturnEvent, op.Output
		events[len(ops)+i] = event
	}
	at := func(e porcupine.Event) int64 {
		if e.Kind == porcupine.CallEvent {
			return ops[e.Id].Call
		}
		return ops[e.Id].Return
	}
	slices.SortStableFunc(events, func(a, b porcupine.Event) int { return cmp.Compare(at(a), at(b)) })
	return events
}

// nameOperations gives each operation without a name the next one of its process.
func nameOperations(h []history.Op) {
	last := map[int]int{}
	for i := range h {
		id := h[i].ID
		last[id.Client] = max(last[id.Client], id.N)
	}
	for i := range h {
		if o := &h[i]; o.ID == (history.ID{}) {
			last[o.Process]++
			o.ID = history.ID{Client: o.Process, N: last[o.Process]}
		}
	}
}

// separateProcesses continues a client as a new process whenever its previous operation is still open.
func separateProcesses(h []history.Op) {
	highest := 0
	for i := range h {
		highest = max(highest, h[i].Process)
	}
	previous := map[int]*history.Op{}
	for i := range h {
		o := &h[i]
		before := previous[o.Process]
		previous[o.Process] = o
		switch {
		case before == nil:
		case before.Outcome == history.OK && before.Returned < o.Invoked:
			o.Process = before.Process
		default:
			highest++
			o.Process = highest
		}
	}
}
