package simtest

import (
	"fmt"
	"reflect"
	"slices"

	"distsim/sim"
	"distsim/sim/history"
)

// Operations is a selection of a run's client operations, for assertions. The selecting methods can be
// chained; Want, Some, None, WantOutcomes, WantOutputs and Before can fail the test.
type Operations struct{ selected[history.Op] }

// History selects all operations of a run, in the order of their invocation.
//
//	simtest.History(t, w).By(c1).OK().Want(3)
//	simtest.History(t, w).By(c2).WantOutcomes(history.OK, history.Unknown)
func History(t T, w *sim.World) Operations {
	say := func(o history.Op) string {
		if o.Note != "" {
			return fmt.Sprintf("%v (%s)", o, o.Note)
		}
		return o.String()
	}
	return Operations{selected[history.Op]{t, "operations", w.History(), say}}
}

// Where selects the operations for which fits is true; what describes them in failure messages.
func (s Operations) Where(what string, fits func(o *history.Op) bool) Operations {
	return Operations{s.where(what, fits)}
}

// By selects the operations of one client.
func (s Operations) By(client sim.NodeID) Operations {
	return s.Where("by "+client.String(), func(o *history.Op) bool {
		return client.IsClient() && o.ID.Client == client.Ordinal()
	})
}

// OK selects the operations that succeeded.
func (s Operations) OK() Operations { return s.outcome(history.OK) }

// Failed selects the operations that definitely did not take effect.
func (s Operations) Failed() Operations { return s.outcome(history.Failed) }

// Unknown selects the operations whose outcome is unknown, for example after a timeout.
func (s Operations) Unknown() Operations { return s.outcome(history.Unknown) }

func (s Operations) outcome(want history.Outcome) Operations {
	return s.Where("that are "+want.String(), func(o *history.Op) bool { return o.Outcome == want })
}

// Asking selects the operations with one of the given inputs, such as ops.Op{Kind: ops.Get, Key: "k"}.
func (s Operations) Asking(inputs ...any) Operations {
	return s.Where("with input "+quoted(inputs), func(o *history.Op) bool {
		return slices.ContainsFunc(inputs, func(in any) bool { return reflect.DeepEqual(in, o.Input) })
	})
}

// WantOutcomes fails the test unless the operations have exactly these outcomes, in order.
func (s Operations) WantOutcomes(outcomes ...history.Outcome) {
	s.t.Helper()
	got := func(o history.Op) history.Outcome { return o.Outcome }
	wantEach(s.selected, outcomes, got, func(a, b history.Outcome) bool { return a == b })
}

// WantOutputs fails the test unless the operations have exactly these outputs, in order.
func (s Operations) WantOutputs(outputs ...any) {
	s.t.Helper()
	got := func(o history.Op) any { return o.Output }
	wantEach(s.selected, outputs, got, reflect.DeepEqual)
}

// Before fails the test unless both selections are non-empty, and every operation of s completed
// before any of those was invoked.
func (s Operations) Before(those Operations) {
	s.t.Helper()
	s.Some()
	those.Some()
	for _, a := range s.list {
		for _, b := range those.list {
			if a.Outcome == history.Unknown || a.Returned >= b.Invoked {
				errorf(s.t, "%s are not all before %s:\n  %s\n  %s", s.what, those.what, s.say(a), s.say(b))
				return
			}
		}
	}
}
