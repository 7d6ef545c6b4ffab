package story

import (
	"cmp"
	"fmt"
	"time"

	"distsim/checker"
	"distsim/internal/describe/causalslice"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// How much moments weigh: what is impossible comes first, and what a verdict names before
// what explains it.
const (
	final        = 100
	named        = 90
	decisive     = 89 // of guests; after the first two operations
	evidence     = 80
	takeover     = 75
	interruption = 72
	mainFault    = 70
	nextFault    = 55
	context      = 20
)

// Violation is the story of a broken property. ops are the operations that the verdict on a
// history names, the culprit first; nil if it was no history that was judged.
func (t *Teller) Violation(v sim.Violation, ops []history.Op) *Story {
	return t.Anomaly(v, ops, nil)
}

// Anomaly is Violation for a verdict that may be a cycle of transactions; ops and cycle are those of its
// checker.Result. The steps include all transactions of a cycle of up to six.
func (t *Teller) Anomaly(v sim.Violation, ops []history.Op, cycle []checker.Dependency) *Story {
	told, most := ops, mostNamed
	if n := len(cycle); n > 0 && n <= len(ops) {
		told, most = lastToComplete(ops, n), min(n, mostSteps)
	}
	s := t.violation(v, told, most)
	s.explain(ops, cycle)
	if watched := v.Evidence.Within; watched > 0 {
		s.Headline += " within " + roughly(watched)
	}
	return s
}

// roughly rounds a time down to minutes, or else to seconds.
func roughly(d time.Duration) string {
	if d >= time.Minute {
		return english.Plural(int(d/time.Minute), "minute")
	}
	return english.Plural(int(d/time.Second), "second")
}

// mostNamed is how many of the operations of a verdict are told, unless they form a cycle.
const mostNamed = 4

// withSubject completes a violation with its record, and with the key, lock or ID that it is about.
func (t *Teller) withSubject(v sim.Violation, ops []history.Op) sim.Violation {
	v.Seq = cmp.Or(v.Seq, t.trace.Len) // a verdict on the whole run
	t.inHand = v
	if len(ops) > 0 {
		v.Subject = subject(ops)
		if s, ok := serviceOf(v); ok && s.clue != "" {
			v.Subject = s.clue
		}
	} else if v.Subject == "" {
		v.Subject = t.common(v)
	}
	return v
}

// violation tells at most so many of the operations.
func (t *Teller) violation(v sim.Violation, ops []history.Op, most int) *Story {
	v.Seq = cmp.Or(v.Seq, t.trace.Len)
	start := causalslice.OfViolation(v)
	if len(ops) > 0 {
		start = causalslice.OfHistory(ops)
	}
	v = t.withSubject(v, ops)
	why := t.index.Slice(start)
	if t.packets {
		return t.ofGuests(v, ops, most, why)
	}
	var moments []moment
	var cast []witness // whose leadership matters
	if len(ops) > 0 {
		moments, cast = t.testimony(v, ops, most)
	} else {
		moments, cast = t.exhibits(v, why)
	}
	moments = append(moments, t.culprits(why, v, moments)...)
	moments = append(moments, t.takeovers(cast)...)
	moments = append(moments, t.lastAbout(v.Subject, moments[0].seq-1, v.Nodes))
	moments = append(moments, t.before(v, moments, len(ops) > 0)...)
	if len(ops) == 0 {
		moments = append(moments, t.divergence(v)...)
	}
	if len(ops) == 0 || v.Stalled {
		moments = append(moments, t.repetition(v, v.Stalled || len(v.Nodes) == 0 && len(chosen(moments)) == 1)...)
	}
	if t.consoles && len(ops) > 0 {
		moments = append(moments, t.firstLoss(ops))
	}
	if len(chosen(moments)) == 1 {
		moments = t.beginning(v, ops, moments[0])
	}
	return t.story(v.Property, headline(v, ops), v.Detail, moments)
}

// witness is a machine at a record where it matters what it believed.
type witness struct {
	node sim.NodeID
	seq  uint64
}

// testimony are the operations that a verdict names, the impossible one first.
func (t *Teller) testimony(v sim.Violation, ops []history.Op, most int) (moments []moment, cast []witness) {
	for i, op := range ops[:min(len(ops), most)] {
		m := t.operation(op)
		m.weight = named - i
		if by := t.answeredBy(op); by != 0 && (i > 0 || len(ops) == 1) { // of an old answer the rival matters
			cast = append(cast, witness{by, m.seq})
		}
		moments = append(moments, m)
	}
	last := &moments[0]
	last.impossible, last.weight = true, final
	if len(ops) > 1 && !isTxn(ops[1]) && ops[1].Outcome == history.OK && ops[1].Returned < ops[0].Invoked {
		said := fmt.Sprintf("after %v got %s", sim.Client(ops[1].ID.Client), t.output(ops[1]))
		last.note = join2(last.note, said)
	}
	if s, ok := serviceOf(v); ok {
		moments = t.retold(s, v, ops, moments)
	}
	return moments, cast
}

// exhibits are the steps that an invariant's evidence rests on, the impossible one first.
func (t *Teller) exhibits(v sim.Violation, why causalslice.Result) (moments []moment, cast []witness) {
	last := t.stepOf(v.Seq)
	end := t.event(cmp.Or(last, v.Seq), v.Subject)
	for _, item := range why.Records {
		r := t.trace.At(item.Seq)
		switch first := r.Kind == sim.KindBoot && r.Inc == 1; {
		case item.For != 0 || first || t.stepOf(item.Seq) == last:
		default:
			m := t.event(item.Seq, v.Subject)
			if m.weight = evidence; !m.about(v.Subject) {
				m.weight = context - 1
			}
			moments = append(moments, m)
		}
	}
	for _, id := range v.Nodes {
		cast = append(cast, witness{id, end.seq})
	}
	return append([]moment{t.ending(end, v)}, moments...), cast
}

// ending is the last step: what the invariant says of it, and what happened in it.
func (t *Teller) ending(m moment, v sim.Violation) moment {
	switch r := t.trace.At(v.Seq); {
	case r != nil && r.At > t.trace.At(m.seq).At: // found later than the last step
		m = moment{seq: v.Seq, text: sentence(v)}
	case v.Stack != "" && (m.turns || m.own):
		m.text, m.note = sentence(v), m.text
	case m.turns || m.own:
		m.note = cmp.Or(m.note, v.Detail)
	case m.from == 0 || !m.about(v.Subject) && !(m.from.IsClient() && len(t.namesIn(m.text)) == 0): // the detail says it better
		m.text, m.note = sentence(v), ""
	default:
		m.text, m.note = sentence(v), m.text
	}
	m.impossible, m.weight = true, final
	return m
}

// about reports whether a moment says something of a subject, if there is one.
func (m *moment) about(subject string) bool {
	return subject == "" || causalslice.Mentions(m.text, subject) || causalslice.Mentions(m.note, subject)
}

// stepOf is the step that a record belongs to.
func (t *Teller) stepOf(seq uint64) uint64 {
	for r := t.trace.At(seq); r != nil; r = t.trace.At(r.Cause) {
		switch r.Kind {
		case sim.KindDeliver, sim.KindTimer, sim.KindBoot, sim.KindResume:
			return r.Seq
		}
	}
	return 0
}

// takeovers are when those came to lead whose word the evidence is, and stepped down.
func (t *Teller) takeovers(cast []witness) []moment {
	var out []moment
	for _, x := range cast {
		since, until := t.cast.reign(x.node, x.seq)
		if since == 0 && x.node.IsServer() {
			since, until = t.cast.promoted(x.node, x.seq), 0
		}
		if !t.isTakeover(since) {
			continue
		}
		m := t.event(since, "")
		m.weight = takeover
		if t.packets { // this replaces the step of withRestarts
			m.note = cmp.Or(t.erased(t.trace.At(since)), m.note)
		}
		out = append(out, m)
		if until != 0 {
			m := t.event(until, "")
			m.weight = nextFault
			out = append(out, m)
		}
	}
	return out
}

// isTakeover reports whether a machine that begins to lead at a record has not led since its first boot.
func (t *Teller) isTakeover(seq uint64) bool {
	r := t.trace.At(seq)
	return r != nil && (r.Inc != 1 || r.Kind != sim.KindBoot && !(t.packets && getsReady(r)))
}
