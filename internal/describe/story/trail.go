package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/calls"
	"distsim/internal/describe/follow"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
)

// Trail follows the identifiers of a violation through the operations, log lines and messages of guests. It returns up to
// n steps, the most telling first, without maps. The violation's own operations are not among them.
func (t *Teller) Trail(v sim.Violation, ops []history.Op, n int) (steps []Step) {
	if !t.packets {
		return nil
	}
	v = t.withSubject(v, ops)
	for _, m := range t.follow(v, aboutSubject(v, ops), n) {
		steps = append(steps, t.step(m))
	}
	return steps
}

// follow is Trail for a violation that has its subject.
func (t *Teller) follow(v sim.Violation, ops []history.Op, n int) []moment {
	moments := t.protocolTrail(v, ops)
	if len(moments) >= n || t.aboutReplicas(v) {
		return moments[:min(len(moments), n)]
	}
	others := t.followIdentifiers(v, ops, n-len(moments))
	if len(moments) > 0 { // those quote the calls that matter
		others = slices.DeleteFunc(others, func(m moment) bool { return m.to.IsServer() && m.weight != decisive })
	}
	return append(moments, others...)
}

func (t *Teller) followIdentifiers(v sim.Violation, ops []history.Op, n int) (moments []moment) {
	start := follow.Violation{Text: v.Detail, Subject: v.Subject, Nodes: v.Nodes, Since: t.suspectStretch(v).from}
	if s, ok := serviceOf(v); ok && s.anomaly == "missing effect" { // the rest lists other work
		start.Text, start.Missing = s.headline, s.clue
	}
	if s, ok := serviceOf(v); ok {
		start.OfWork = s.work
	}
	if len(ops) == 0 {
		start.Nodes = slices.Concat(v.Nodes, t.serversIn(v.Detail))
	}
	for _, op := range ops[:min(len(ops), mostSteps)] {
		named := follow.Operation{Call: op.Call(), Invoked: op.Invoked, Returned: op.Returned}
		if op.Outcome == history.OK {
			named.Result = t.output(op)
		}
		start.Operations = append(start.Operations, named)
	}
	start.End = v.Seq
	if len(ops) > 0 {
		start.End = cmp.Or(ops[0].Returned, v.Seq)
	}
	bystander := func(*sim.Record) bool { return false }
	if s, ok := serviceOf(v); ok && s.anomaly == "two holders" { // what the old holder does next is the defect
		granted := start.End
		start.End = t.beforeNextRound(ops, granted, t.recordAfter(granted, afterGrant))
		bystander = func(r *sim.Record) bool {
			return r.Seq > granted && r.Kind != sim.KindLog && len(ops) > 1 && !slices.Contains([]sim.NodeID{r.Node, r.Peer}, sim.Client(ops[1].ID.Client))
		}
	}
	events := slices.DeleteFunc(activity.Of(t.trace, start.End), func(e *activity.Event) bool {
		return t.toldWithRestart(e.Record) || bystander(e.Record)
	})
	for _, e := range follow.From(t.trace, events, start, n) {
		m := t.followed(e)
		if e.Decisive || e.LastOfID {
			m.weight, m.forgotten = decisive, e.Forgotten
		}
		if e.Decisive && e.IsMessage() {
			m.sent = e.Message.Sent.Seq
		}
		moments = append(moments, m)
	}
	return moments
}

// serversIn are those that a text names, as the error of a test's own check may.
func (t *Teller) serversIn(text string) []sim.NodeID {
	said := words.Of(text)
	return slices.DeleteFunc(slices.Clone(t.servers), func(id sim.NodeID) bool {
		return !slices.ContainsFunc(said, func(w words.Word) bool { return w.Text == id.String() || w.Text == t.trace.NodeNames[id] })
	})
}

// afterGrant is for how long two holders of a lock are followed.
const afterGrant = sim.Time(10 * time.Second)

// beforeNextRound is the last record in a range before the old holder begins its next acquisition.
// ops are the acquisitions of the new holder and of the old one.
func (t *Teller) beforeNextRound(ops []history.Op, from, to uint64) uint64 {
	if len(ops) < 2 {
		return to
	}
	holder, call := sim.Client(ops[1].ID.Client), " "+ops[1].Call()
	for seq := max(from, ops[1].Returned) + 1; seq <= to; seq++ {
		if r := t.trace.At(seq); r.Kind == sim.KindInvoke && r.Node == holder && strings.HasSuffix(r.Text, call) {
			return seq - 1
		}
	}
	return to
}

// recordAfter is the last record within some time after another.
func (t *Teller) recordAfter(seq uint64, d sim.Time) uint64 {
	for until := t.trace.At(seq).At + d; t.trace.At(seq+1) != nil && t.trace.At(seq+1).At <= until; {
		seq++
	}
	return seq
}

// followed is an event of a guest in words.
func (t *Teller) followed(e *follow.Event) moment {
	if e.Kind == sim.KindReturn {
		m := t.ended(e.Record)
		m.note = join2(m.note, e.Remark())
		return m
	}
	if f := t.stoppedBy(e.Record); f != nil && (e.Kind == sim.KindCrash || e.Kind == sim.KindHalt && e.Decisive) {
		return t.struck(f, "")
	}
	m := moment{seq: e.Seq, own: e.Kind == sim.KindLog}
	m.text, m.note = e.Sentence()
	if e.IsMessage() && e.Peer != e.Node {
		m.from, m.to, m.lost = e.From(), e.To(), e.Message.Lost()
	}
	return m
}

// ended is an operation of a guest, as the record of its end has it.
func (t *Teller) ended(r *sim.Record) moment {
	text, why := guesttrace.CutError(r.Text)
	_, text, _ = strings.Cut(text, " ")
	call, result, _ := strings.Cut(text, " -> ")
	if a, found := t.inHand.Evidence.AnswerAt(r.Seq); found {
		call, result = a.Call, a.Output
	}
	switch {
	case why == "":
		result = "= " + t.value(result)
	case result == "failed":
		result = "fails: " + words.Quote(why, longestError)
	default:
		result = "has an unknown outcome: " + words.Quote(why, longestError)
	}
	m := moment{seq: r.Seq, text: fmt.Sprintf("%v %s %s", r.Node, t.value(calls.NameWaits(short(call))), result)}
	if by := guesttrace.AnsweredBy(t.trace, r); by != 0 {
		m.from, m.to, m.note = by, r.Node, "via "+by.String()
	}
	return m
}

// longestError is how much is quoted of the error of an operation.
const longestError = 160

// value is plain for the call or the result of an operation. That of a guest keeps its end, and the names of the violation.
func (t *Teller) value(text string) string {
	if t.packets {
		return words.Quote(text, longestPlain, t.keep...)
	}
	return plain(text)
}

// toldWithRestart reports whether a record is the log line that a restart quotes.
func (t *Teller) toldWithRestart(r *sim.Record) bool {
	step := t.trace.At(r.Cause)
	if r.Kind != sim.KindLog || step == nil || step.Kind != sim.KindBoot || step.Inc == 1 || t.erased(step) == "" {
		return false
	}
	first := t.firstWords(step)
	return first != nil && first.Seq == r.Seq
}

// reachedDespiteFailure is a server that has received a request which a guest sent during a failed operation, and
// whose reply did not come before the failure; 0 if there is none.
func (t *Teller) reachedDespiteFailure(op history.Op) sim.NodeID {
	if !t.packets || op.Outcome != history.Failed {
		return 0
	}
	for _, e := range t.wholeRun() {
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
