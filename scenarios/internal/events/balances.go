package events

import (
	"fmt"
	"strings"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// judgeBalances adds up the changes of each account. Every event says which balance its teller came
// to, and that must be the sum.
func judgeBalances(h []history.Op) checker.Result {
	result := checker.Result{Property: sameAsReplay, Verdict: checker.Holds}
	all, sums := distinctEvents(h), map[string]int{}
	for at := int64(1); at <= int64(len(all)); at++ {
		e := all[at]
		if !strings.HasPrefix(e.Stream, "account-") {
			continue
		}
		change, balance := inCents(e.Data)
		result.Checked++
		if sums[e.Stream] += change; sums[e.Stream] != balance {
			result.Verdict, result.Anomaly, result.Ops = checker.Violated, "wrong balance", decided(h, e)
			result.Detail = fmt.Sprintf("wrong balance: event %d of %s is %q, but the events up to it add up to %d euros", e.Version, e.Stream, e.Data, sums[e.Stream]/100)
			return result
		}
	}
	return result
}

// inCents reads what an event says, in either format of package accounts.
func inCents(data string) (change, balance int) {
	var unit string
	fmt.Sscanf(data, "%d = %d %s", &change, &balance, &unit)
	if unit == "" {
		return 100 * change, 100 * balance
	}
	return change, balance
}

// decided is the append of an event and, before that, what explains the state that it was decided on:
// an event in the newer format or else a read of the whole stream, and what that client did before.
func decided(h []history.Op, e ops.Event) []history.Op {
	t := trail{h: h}
	if !t.back(func(o *history.Op, in ops.EventOp) bool {
		return appended(o) && in.Stream == e.Stream && int64(in.Expect) == e.Version-1
	}) {
		return nil
	}
	if t.back(func(o *history.Op, in ops.EventOp) bool { return in.Stream == e.Stream && appendedCents(o) }) {
		t.back(func(o *history.Op, _ ops.EventOp) bool { return t.same(o) && appended(o) && !appendedCents(o) })
		return t.found
	}
	if t.back(func(o *history.Op, in ops.EventOp) bool {
		return t.same(o) && in.Stream == e.Stream && in.Kind == ops.ReadStream && in.From == 1
	}) {
		t.back(func(o *history.Op, in ops.EventOp) bool { return t.same(o) && in.Stream == e.Stream })
	}
	return t.found
}

func appended(o *history.Op) bool {
	return o.Input.(ops.EventOp).Kind == ops.AppendEvents && !answerOf(o).Conflict
}

func appendedCents(o *history.Op) bool {
	return appended(o) && strings.HasSuffix(o.Input.(ops.EventOp).Data[0], "cents")
}

// trail goes back through a history, from one operation to an earlier one.
type trail struct {
	h, found []history.Op
}

// back finds the latest operation that matches, before those that were found.
func (t *trail) back(matches func(o *history.Op, in ops.EventOp) bool) (ok bool) {
	for i := len(t.h) - 1; i >= 0; i-- {
		if o := &t.h[i]; matches(o, o.Input.(ops.EventOp)) {
			t.h, t.found = t.h[:i], append(t.found, *o)
			return true
		}
	}
	return false
}

// same reports whether the client is that of the operation found last.
func (t *trail) same(o *history.Op) bool { return o.ID.Client == t.found[len(t.found)-1].ID.Client }
