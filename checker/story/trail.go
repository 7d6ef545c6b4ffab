package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests/activity"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/history"
)

// Trail follows the identifiers of a violation through the operations, log lines and messages of guests. It returns up to
// n steps, the most telling first, without maps. The violation's own operations are not among them.
func (t *Teller) Trail(v sim.Violation, ops []history.Op, n int) (steps []Step) {
	if !t.guests {
		return nil
	}
	for _, m := range t.follow(t.withSubject(v, ops), ops, n) {
		steps = append(steps, t.step(m))
	}
	return steps
}

// follow is Trail for a violation that has its subject.
func (t *Teller) follow(v sim.Violation, ops []history.Op, n int) (moments []moment) {
	start := activity.Violation{Text: v.Detail, Subject: v.Subject, Nodes: v.Nodes}
	for _, op := range ops[:min(len(ops), mostSteps)] {
		start.Operations = append(start.Operations, activity.Operation{Call: op.Call(), Result: t.output(op), Invoked: op.Invoked, Returned: op.Returned})
	}
	end := v.Seq
	if len(ops) > 0 {
		end = cmp.Or(ops[0].Returned, end)
	}
	events := slices.DeleteFunc(activity.Of(t.trace, end), func(e *activity.Event) bool { return t.toldWithRestart(e.Record) })
	for _, e := range activity.Follow(t.trace, events, start, n) {
		m := moment{seq: e.Seq, own: e.Kind == sim.KindLog}
		if e.Kind == sim.KindReturn {
			m = t.ended(e.Record)
		} else if m.text, m.note = e.Sentence(); e.IsMessage() && e.Peer != e.Node {
			m.from, m.to, m.lost = e.From(), e.To(), e.Message.Lost()
		}
		moments = append(moments, m)
	}
	return moments
}

// ended is an operation of a guest, as the record of its end has it.
func (t *Teller) ended(r *sim.Record) moment {
	text, why := guesttrace.CutError(r.Text)
	_, text, _ = strings.Cut(text, " ")
	call, result, _ := strings.Cut(text, " -> ")
	switch {
	case why == "":
		result = "= " + plain(result)
	case result == "failed":
		result = "fails: " + plain(why)
	default:
		result = "has an unknown outcome: " + plain(why)
	}
	m := moment{seq: r.Seq, text: fmt.Sprintf("%v %s %s", r.Node, plain(short(call)), result)}
	if by := guesttrace.AnsweredBy(t.trace, r); by != 0 {
		m.from, m.to, m.note = by, r.Node, "via "+by.String()
	}
	return m
}

// toldWithRestart reports whether a record is the log line that a restart quotes.
func (t *Teller) toldWithRestart(r *sim.Record) bool {
	step := t.trace.At(r.Cause)
	return r.Kind == sim.KindLog && step != nil && step.Kind == sim.KindBoot && step.Inc > 1 && t.logs[step.Seq] == r.Text && t.erased(step) != ""
}

// reachedDespiteFailure is a server that has received a request which a guest sent during a failed operation, and
// whose reply did not come before the failure; 0 if there is none.
func (t *Teller) reachedDespiteFailure(op history.Op) sim.NodeID {
	if !t.guests || op.Outcome != history.Failed {
		return 0
	}
	for _, e := range activity.Of(t.trace, t.trace.Len) {
		if !e.IsMessage() {
			continue
		}
		m := e.Message
		during := m.Sent.Node == sim.Client(op.ID.Client) && op.Invoked < m.Sent.Seq && m.Sent.Seq < op.Returned
		missed := m.Reply != nil && (m.Reply.Arrived == nil || m.Reply.Arrived.Seq > op.Returned)
		if during && m.Arrived != nil && (m.Unanswered() || missed) {
			return m.Arrived.Node
		}
	}
	return 0
}
