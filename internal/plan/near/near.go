// Package near makes plans that differ a little from one that has run, as plans do that people
// edit: a fault is moved, lasts longer, comes twice or is gone; a message is lost; an operation
// comes later.
package near

import (
	"math/bits"
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Source is a run whose plan is edited.
type Source struct {
	Plan  faults.Plan    // as recorded: its faults are listed
	Sent  []sim.Identity // messages, which an edit may lose, double or delay; see Messages
	More  []faults.Entry // faults of other plans, which an edit may add
	Chaos time.Duration  // faults strike until then
	Delay time.Duration  // of a message that an edit delays, at most
}

// Messages lists what was sent in a run that kept its records.
func Messages(t *sim.Trace) []sim.Identity {
	var sent []sim.Identity
	records := t.Records()
	for i := range records {
		if r := &records[i]; r.Kind == sim.KindSend && r.Copy == 0 && r.Node != r.Peer {
			sent = append(sent, t.Identity(r))
		}
	}
	return sent
}

// most is how many edits there are in one plan.
const most = 4

// Edit is the n-th of the plans near the source.
func (s *Source) Edit(n uint64) faults.Plan {
	e := editor{Source: s, plan: s.Plan.Clone(), n: n}
	e.plan.Expect = nil
	for range 1 + e.below(most) {
		e.edit()
	}
	return e.plan
}

// editor makes one plan.
type editor struct {
	*Source
	plan faults.Plan
	n, k uint64 // which plan, and how many draws it took so far
}

// below draws one of 0 … n−1.
func (e *editor) below(n int) int {
	e.k++
	id := sim.Identity{Subject: sim.OfPlanner, Name: "edit", K: e.k}
	hi, _ := bits.Mul64(sim.Draw(e.n, id), uint64(n))
	return int(hi)
}

// upTo draws a length of time, rounded for the eye.
func (e *editor) upTo(most time.Duration) time.Duration {
	const grain = 100 * time.Microsecond
	return grain * time.Duration(1+e.below(int(most/grain)))
}

func (e *editor) edit() {
	switch kind := e.below(8); {
	case kind < 5 && len(e.plan.Faults) > 0:
		e.editFault(kind)
	case kind == 5 && len(e.More) > 0:
		e.plan.Faults = append(e.plan.Faults, e.More[e.below(len(e.More))])
	case kind == 6 && e.plan.Workload != nil && len(e.plan.Workload.Calls) > 0:
		e.editCall()
	case len(e.Sent) > 0:
		e.override()
	}
}

func (e *editor) editFault(kind int) {
	i := e.below(len(e.plan.Faults))
	f := e.plan.Faults[i]
	switch kind {
	case 0:
		e.plan.Faults = slices.Delete(e.plan.Faults, i, i+1)
		return
	case 1:
		e.plan.Faults = append(e.plan.Faults, e.moved(f))
		return
	case 2:
		f.For *= time.Duration((2 + e.below(4)) % 5) // 0: for good
	default:
		f = e.moved(f)
	}
	e.plan.Faults[i] = f
}

// moved is a fault at another time. One that follows an event still does.
func (e *editor) moved(f faults.Entry) faults.Entry {
	if f.After.Subject == 0 {
		f.At = e.plan.Start + sim.Time(e.upTo(e.Chaos))
	}
	return f
}

// override decides about one message. An earlier decision about the same stays.
func (e *editor) override() {
	o := faults.Override{ID: e.Sent[e.below(len(e.Sent))], Kind: sim.Chance, Value: 1}
	switch e.below(3) {
	case 0:
		o.ID.Purpose = sim.ForLoss
	case 1:
		o.ID.Purpose = sim.ForDuplicate
	default:
		o.ID.Purpose, o.Kind, o.Value = sim.ForLatency, sim.Value, int64(e.upTo(e.Delay))
	}
	if !slices.ContainsFunc(e.plan.Overrides, func(x faults.Override) bool { return x.ID == o.ID }) {
		e.plan.Overrides = append(e.plan.Overrides, o)
	}
}

// editCall moves one operation, drops it or asks it once more, at the end of its client's.
func (e *editor) editCall() {
	calls := e.plan.Workload.Calls
	i := e.below(len(calls))
	switch e.below(3) {
	case 0:
		e.plan.Workload.Calls = slices.Delete(calls, i, i+1)
	case 1:
		calls[i].At = e.plan.Start + sim.Time(e.upTo(e.Chaos))
	default:
		again := calls[i]
		if writesUniqueValues(again.Input) {
			return
		}
		again.ID.N = last(calls, again.ID.Client) + 1
		e.plan.Workload.Calls = append(calls, again)
	}
}

// writesUniqueValues reports an operation that no history may have twice: its checker finds a writer by the value.
func writesUniqueValues(op ops.Operation) bool {
	switch op := op.(type) {
	case ops.Txn:
		return !op.ReadOnly()
	case ops.Kafka:
		return op.Kind == ops.Send
	}
	return false
}

func last(calls []faults.Call, client int) (n int) {
	for _, c := range calls {
		if c.ID.Client == client {
			n = max(n, c.ID.N)
		}
	}
	return n
}
