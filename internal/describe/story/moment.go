package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"distsim/internal/check/visualize"
	"distsim/internal/describe/calls"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/faultkind"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// moment is a step that a story may have.
type moment struct {
	seq        uint64
	at         sim.Time // if later than the record: a deadline that passed without an event
	text, note string
	from, to   sim.NodeID // of the message that matters
	sent       uint64     // of a message of guests that is evidence: the record of its sending
	lost       bool       // it did not arrive
	impossible bool
	forgotten  bool // it is a confirmed request that its server has lost
	turns      bool // it is about what a machine believes of itself
	own        bool // it is told in the protocol's own words
	rates      bool // it says how fast the clocks run
	weight     int  // of several moments those of the greatest weight are told
}

// event puts into words what happened in a step. subject is the lock or transaction that the
// story is about, if it is about one.
func (t *Teller) event(seq uint64, subject string) moment {
	r := t.trace.At(seq)
	m := moment{seq: seq}
	if r == nil {
		return m
	}
	if c := t.replicaChangeAt(seq); c != nil {
		return t.replicaEvent(*c)
	}
	was, now := t.cast.at(r.Node, seq-1), t.cast.at(r.Node, seq)
	if (r.Kind == sim.KindDeliver || r.Kind == sim.KindSend) && r.Peer != r.Node {
		m.from, m.to = r.From(), r.To()
	}
	if r.Kind == sim.KindBoot && r.Inc > 1 {
		return t.restart(r, now)
	}
	if t.packets {
		return t.guestEvent(r, was, now, subject)
	}
	if line := t.logs[seq]; line != "" {
		m.text, m.own = fmt.Sprintf("%v: %s", r.Node, plain(line)), true
		return m
	}
	if m.text = t.turn(r.Node, was, now, seq); m.text != "" {
		m.turns, m.note = true, t.rivals(r.Node, now, seq)
		return m
	}
	switch {
	case r.Kind == sim.KindBoot:
		m.text = phrase.Of(r, "").Sentence()
	case m.from != 0:
		m.text, m.lost = t.said(r), t.neverArrives(r)
		if m.lost {
			m.note = "never arrives"
		} else if sent := t.trace.At(r.Message()); sent != nil && sent.Text != r.Text {
			m.note = "corrupted in flight to " + plain(r.Text)
		}
	default:
		m.text = t.changed(r, subject)
	}
	return m
}

// restart is a boot after the first, whatever the node was before it.
func (t *Teller) restart(r *sim.Record, now belief) moment {
	m := moment{seq: r.Seq, text: t.trigger(r), note: plain(t.logs[r.Seq])}
	if t.packets {
		m.note = ""
		if first := t.firstWords(r); first != nil {
			m.note = "logs: " + words.Quote(first.Content, longestError)
		}
	}
	if now.leads() && !t.fleeting(r) {
		m.text, m.note = m.text+" as "+now.role, join2(t.rivals(r.Node, now, r.Seq), m.note)
	}
	return m
}

// turn is a change of what a machine believes about itself, in words; "" if there is none.
func (t *Teller) turn(id sim.NodeID, was, now belief, seq uint64) string {
	term := ""
	if now.term != "" && now.term != "0" {
		term = " in term " + now.term
	}
	switch {
	case now.lock != was.lock && now.lock != "":
		return fmt.Sprintf("%v enters the critical section of %s", id, plain(now.lock))
	case now.lock != was.lock && !now.down:
		return fmt.Sprintf("%v leaves the critical section of %s", id, plain(was.lock))
	case now.leads() && !was.leads() && t.cast.ledBefore(seq) && !t.standalone(now.role):
		return fmt.Sprintf("%v takes over as %s%s", id, now.role, term)
	case now.leads() && !was.leads():
		return fmt.Sprintf("%v becomes %s%s", id, now.role, term)
	case was.leads() && !now.leads() && !now.down && !was.down:
		return fmt.Sprintf("%v steps down as %s", id, was.role)
	case now.stands() && (!was.stands() || was.term != now.term):
		return fmt.Sprintf("%v starts an election%s", id, term)
	case id.IsServer() && now.custom() && was.role != "" && was.role != now.role && !was.down:
		return fmt.Sprintf("%v becomes %s%s", id, plain(now.role), term)
	}
	return ""
}

// rivals says who else believes that it leads, or is in the same critical section.
func (t *Teller) rivals(id sim.NodeID, now belief, seq uint64) string {
	var leaders, holders []sim.NodeID
	for _, other := range slices.Concat(t.servers, t.clients) {
		b := t.cast.at(other, seq)
		switch {
		case other == id || b.down:
		case now.leads() && b.role == now.role:
			leaders = append(leaders, other)
		case now.lock != "" && b.lock == now.lock:
			holders = append(holders, other)
		}
	}
	switch {
	case len(leaders) > 0 && !(t.packets && t.hasGroups(append(leaders, id), seq)):
		return fmt.Sprintf("%s still %s it is the %s", phrase.AndNodes(leaders), english.Agree(len(leaders), "believes", "believe"), now.role)
	case len(holders) > 0:
		return fmt.Sprintf("%s %s not left it yet", phrase.AndNodes(holders), english.Agree(len(holders), "has", "have"))
	}
	return ""
}

// said describes the sending or the receipt of a message. Its loss is left to the note.
func (t *Teller) said(r *sim.Record) string {
	return phrase.Event{Kind: r.Kind.String(), Node: r.Node.String(), Peer: r.Peer.String(), Type: t.quote(r)}.Sentence()
}

// invoked describes the invocation of an operation.
func invoked(client sim.NodeID, call string) string {
	return phrase.Event{Kind: sim.KindInvoke.String(), Node: client.String(), Text: plain(call)}.Sentence()
}

// untitled is the summary of a packet that has nothing readable.
var untitled = lazyregexp.New(`^port \d+→\d+, (\d+ B),`)

// quote is what a message said when it was sent. Its type comes first where the summary begins with a name or
// a number, as such a summary is made to stand beside the type: PreCommit c1#1.
func (t *Teller) quote(r *sim.Record) string {
	name := phrase.Bare(t.trace.NameOf(&r.Core))
	summary := cmp.Or(t.trace.At(r.Message()), r).Text
	if i := strings.LastIndex(summary, " (port "); t.packets && i > 0 {
		summary = words.ByLength(summary[:i])
	} else if size := untitled.FindStringSubmatch(summary); t.packets && size != nil {
		summary = size[1]
	}
	words := plain(t.wall.In(summary))
	end := strings.IndexFunc(words+" ", func(r rune) bool { return !unicode.IsLetter(r) && r != '-' })
	switch {
	case words == "" || words == "{}":
		return name
	case t.packets, name == "Request" || name == "Reply" || name == "Answer": // says nothing
		return words
	case end == 0 || !strings.ContainsAny((words + " ")[end:end+1], " ,:;(?!"):
		return name + " " + words
	}
	return words
}

// operation is what a client asked and heard, at the instant of the answer.
func (t *Teller) operation(op history.Op) moment {
	client := sim.Client(op.ID.Client)
	m := moment{seq: op.Returned, text: fmt.Sprintf("%v %s ", client, t.value(callOf(op)))}
	switch op.Outcome {
	case history.OK:
		m.text += "= " + t.output(op)
	case history.Failed:
		m.text += "fails"
	default:
		m.seq, m.text = op.Invoked, m.text+cmp.Or(t.answeredInVain(op), unsettled(op))
	}
	m.text = cmp.Or(transaction(op), m.text)
	if t.packets && op.Note != "" { // the error of guest.Do
		m.text = strings.Replace(m.text, noResponse, "has an unknown outcome", 1) + ": " + words.Quote(op.Note, 200)
	}
	if by := t.answeredBy(op); by != 0 {
		m.from, m.to, m.note = by, client, cmp.Or(t.replies(op), "via "+t.withRole(by, t.sentAt(op)))
	}
	if server := t.reachedDespiteFailure(op); server != 0 {
		m.note = fmt.Sprintf("but a request that it had sent reached %v; if the client retries, its last error is no reason to record the operation as failed", server)
	}
	return m
}

// callOf is the call of an operation. It says that the duration of an acquire is a wait, which would else read as a lease.
func callOf(op history.Op) string { return calls.NameWaits(short(op.Call())) }

// unsettled is what an operation of unknown outcome got. Its note may name a response that decides nothing.
func unsettled(op history.Op) string {
	if response, _, _ := strings.Cut(op.Note, ":"); strings.HasPrefix(response, "error ") || strings.HasSuffix(response, "malformed response") {
		return "gets " + plain(response) + ", so its outcome is unknown"
	}
	return noResponse
}

const noResponse = "gets no response"

// answeredInVain is what an operation of unknown outcome got if servers have responded to it; "" if none has.
func (t *Teller) answeredInVain(op history.Op) string {
	if t.packets || unsettled(op) != noResponse || t.trace.At(op.Invoked) == nil {
		return ""
	}
	responses, took := 0, time.Duration(0)
	for _, r := range t.trace.Records()[op.Invoked:] {
		if r.Node != sim.Client(op.ID.Client) {
			continue
		}
		took = time.Duration(r.At) - op.InvokedAt
		if r.Kind == sim.KindCrash || r.Kind == sim.KindReturn && r.K == t.trace.At(op.Invoked).K {
			break
		}
		responses += boolean(r.Kind == sim.KindDeliver && r.Peer.IsServer() && t.follows(&r, op))
	}
	lock, _ := op.Input.(ops.Lock)
	switch {
	case responses == 0:
		return ""
	case lock.Kind == ops.Acquire && lock.Wait > 0 && took >= lock.Wait:
		return fmt.Sprintf("does not get the lock within %v", lock.Wait)
	}
	return "gets " + english.Plural(responses, "response") + ", but no result"
}

// follows reports whether a chain of messages leads from a request of an operation to a delivery. A heartbeat has none.
func (t *Teller) follows(delivery *sim.Record, op history.Op) bool {
	r := t.trace.At(delivery.Cause)
	for ; r != nil && r.Seq > op.Invoked && (r.Kind == sim.KindSend || r.Kind == sim.KindDeliver); r = t.trace.At(r.Cause) {
		if r.Kind == sim.KindSend && r.Node == delivery.Node {
			return true
		}
	}
	return false
}

// output is an operation's answer as a model describes it, or as the trace has it. A checker may have simplified op.Output.
func (t *Teller) output(op history.Op) string {
	if text, ok := op.Output.(visualize.Described); ok {
		return t.value(string(text))
	}
	if call, end := t.trace.At(op.Invoked), t.trace.At(op.Returned); call != nil && end != nil {
		if answer, ok := strings.CutPrefix(end.Text, call.Text+" -> "); ok {
			return t.value(answer)
		}
	}
	return t.value(fmt.Sprint(op.Output))
}

// answeredBy is the machine whose message ended an operation, or 0.
func (t *Teller) answeredBy(op history.Op) sim.NodeID {
	r := t.trace.At(op.Returned)
	if r == nil {
		return 0
	}
	if t.packets {
		return guesttrace.AnsweredBy(t.trace, r)
	}
	if d := t.trace.At(r.Cause); d != nil && d.Kind == sim.KindDeliver && d.Peer != d.Node {
		return d.Peer
	}
	return 0
}

// struck is a fault, at the instant when it took hold, and what it made a machine forget
// about the subject.
func (t *Teller) struck(f *fault, subject string) moment {
	if f.OnConnection() {
		return t.taken(f)
	}
	m := moment{seq: f.Fault, text: f.Words}
	if len(f.Nodes) == 1 {
		if b := t.cast.at(f.Nodes[0], f.Fault-1); b.leads() && !b.down && !t.standalone(b.role) {
			m.text = strings.Replace(m.text, f.Nodes[0].String()+" ", fmt.Sprintf("%v, %s %s, ", f.Nodes[0], t.article(f.Nodes[0], f.Fault-1), b.role), 1)
		} else if b.lock != "" {
			m.note = "in the critical section of " + plain(b.lock)
		} else if name := t.withRole(f.Nodes[0], f.Fault-1); name != f.Nodes[0].String() {
			m.text = strings.Replace(m.text, f.Nodes[0].String()+" ", name+", ", 1)
		}
	}
	var notes []string
	if shape := t.shape(f); shape != "" {
		notes = append(notes, shape)
	}
	if m.note != "" {
		notes = append(notes, m.note)
	}
	switch {
	case f.Lasts() > 0 && faultkind.Is(f.Kind, faultkind.Replaces): // which are not undone
		notes = append(notes, "down for "+span(f.Lasts()))
	case f.Lasts() > 0 && f.Kind == "straggler" && strings.HasSuffix(f.Words, "held back"):
		notes = append(notes, t.held(f))
	case f.Lasts() > 0:
		notes = append(notes, "for "+span(f.Lasts()))
	}
	if len(f.Nodes) == 1 && t.trace.At(f.Fault+1) != nil {
		if gone := t.forgotten(f.Nodes[0], f.Fault, subject); gone != "" && f.Stops() {
			notes = append(notes, "and forgets "+gone)
		}
	}
	m.note = join2(strings.Join(notes, ", "), t.interrupted(f))
	return m
}

// held says for how long a straggler holds its message, which may be sent long after the fault has begun.
func (t *Teller) held(f *fault) string {
	end := t.trace.At(f.Ended)
	var sends []*sim.Record
	for r := end; r != nil && r.At == end.At; r = t.trace.At(r.Seq + 1) {
		if send := t.trace.At(r.Cause); (r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss) && send != nil && send.Due < r.At {
			sends = append(sends, send)
		}
	}
	if len(sends) != 1 || !strings.HasSuffix(f.Words, " is held back") {
		return "for up to " + span(f.Lasts())
	}
	if took := span(time.Duration(end.At - sends[0].At)); took != span(f.Lasts()) {
		return fmt.Sprintf("sent at %s, it takes %s", phrase.Seconds(sends[0].At), took)
	}
	return "for " + span(f.Lasts())
}

// span prints a duration to three digits or so.
func span(d time.Duration) string {
	for _, unit := range []time.Duration{time.Second, time.Millisecond, time.Microsecond} {
		if d >= unit {
			return d.Round(unit / 100).String()
		}
	}
	return d.String()
}
