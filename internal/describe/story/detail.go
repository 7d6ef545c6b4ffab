package story

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests/words"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Elaborate tells a step as an explanation of a violation does. Its note also says what began the step,
// when a late or duplicated message was sent, what the crash before a restart erased, and which view fields
// changed; or, if none did, what the node wrote and sent. A step without a text gets one.
// Of these details, a step that lacks the time of its record gets only what was erased.
func (t *Teller) Elaborate(s Step, v sim.Violation) Step {
	if s.Text == "" {
		s.Text, s.Note = t.Event(s.Record, v.Subject)
	}
	r := t.trace.At(s.Record)
	if r == nil || t.stepOf(r.Seq) != r.Seq {
		return s
	}
	if int64(r.At) != s.AtNS {
		if !strings.Contains(s.Note, "the crash erased") {
			s.Note = words.Join("; ", s.Note, t.names.In(t.erased(r)))
		}
		return s
	}
	m := t.event(r.Seq, v.Subject)
	if t.replicaChangeAt(r.Seq) != nil && !s.Impossible { // its text has the changes
		m.note = join2(m.note, t.erased(r))
		s.Note = t.step(m).Note
		return s
	}
	byChange := !m.own && (strings.HasPrefix(s.Text, r.Node.String()+": ") || strings.HasPrefix(s.Text, r.Node.String()+" drops "))
	if !s.Impossible && (s.Text == "" || byChange) {
		s.Text, s.Note = t.trigger(r), ""
	}
	turn := ""
	if m.turns {
		turn = m.text
	}
	details := []string{t.erased(r), t.changes(r, v, turn)}
	if s.Note != "" && s.Note == t.step(moment{seq: r.Seq, note: details[0]}).Note { // a summary has it in place of the step's own note
		s.Note = fit(m.note, longestText)
	}
	if len(r.Fields) == 0 && !s.Impossible && !t.guests {
		details[1] = t.effects(r)
	}
	cause := t.age(r)
	switch told := strings.Contains(s.Text+s.Note, t.trigger(r)); {
	case t.guests:
		cause = ""
	case told:
	case (m.turns || m.own) && r.Kind != sim.KindBoot:
		cause = join2(t.occasion(r), cause)
	case s.Impossible && s.Note == "" && (v.Stack != "" || details[0]+details[1] != ""):
		s.Note = t.trigger(r)
	}
	notes := append([]string{s.Note, cause}, details...)
	s.Note = strings.Join(slices.DeleteFunc(notes, func(n string) bool { return n == "" }), "; ")
	return s
}

// trigger is the sentence for what began a step.
func (t *Teller) trigger(r *sim.Record) string {
	switch {
	case r.Kind == sim.KindDeliver:
		return t.said(r)
	case r.Kind == sim.KindBoot && r.Inc > 1 && r.Node.IsClient() && slices.Contains([]string{"audit", "setup"}, t.trace.NodeNames[r.Node]):
		return "the " + r.Node.String() + " tries again"
	case r.Kind == sim.KindBoot && r.Inc > 1:
		return r.Node.String() + " restarts"
	}
	return phrase.Of(r, t.typeOf(r)).Sentence()
}

// occasion names the timer or the type of the message that began a step.
func (t *Teller) occasion(r *sim.Record) string {
	switch {
	case r.Kind == sim.KindTimer:
		return "on timer " + t.typeOf(r)
	case r.Kind == sim.KindDeliver:
		return fmt.Sprintf("on %s from %v", t.typeOf(r), r.Peer)
	}
	return ""
}

func (t *Teller) typeOf(r *sim.Record) string { return plain(phrase.Bare(t.trace.NameOf(&r.Core))) }

// lateFactor is how many times the median delay a late message has taken, at least.
const lateFactor = 4

// Belated reports whether a record delivers a duplicate, or a message that took far longer than most.
func (t *Teller) Belated(record uint64) bool { return t.age(t.trace.At(record)) != "" }

// age says when a late or duplicated message was sent; "" for any other record.
func (t *Teller) age(r *sim.Record) string {
	if r == nil || r.Kind != sim.KindDeliver || r.Peer == r.Node || t.trace.At(r.Cause) == nil {
		return ""
	}
	sent := t.trace.At(r.Cause).At
	at := phrase.Seconds(sent)
	if time.Duration(r.At-sent) < 2*time.Millisecond {
		at = fmt.Sprintf("%d.%06ds", sent/1e9, sent/1e3%1e6)
	}
	switch traffic := t.traffic(); {
	case traffic.repeated[r.Seq]:
		return "duplicate, sent at " + at
	case r.At-sent > lateFactor*traffic.medianDelay:
		return "late, sent at " + at
	}
	return ""
}

// traffic is what all messages of a run say about each one.
type traffic struct {
	medianDelay sim.Time
	repeated    map[uint64]bool // deliveries of a message that has arrived before
}

func (t *Teller) traffic() *traffic {
	if t.messages != nil {
		return t.messages
	}
	t.messages = &traffic{repeated: map[uint64]bool{}}
	var delays []sim.Time
	arrived := map[uint64]bool{}
	records := t.trace.Records()
	for i := range records {
		r := &records[i]
		if r.Peer == r.Node {
			continue
		}
		if r.Kind == sim.KindSend && !r.Fate.Gone() && r.Due >= r.At { // as planned: a clog or a pause adds to it
			delays = append(delays, r.Due-r.At)
		}
		if r.Kind == sim.KindDeliver {
			t.messages.repeated[r.Seq], arrived[original(r)] = arrived[original(r)], true
		}
	}
	if slices.Sort(delays); len(delays) > 0 {
		t.messages.medianDelay = delays[len(delays)/2]
	}
	return t.messages
}

// erased says what the crash before a restart took from the disk; "" for any other record.
func (t *Teller) erased(boot *sim.Record) string {
	if boot.Kind != sim.KindBoot {
		return ""
	}
	var lost []string
	inBrief := ""
	for _, e := range t.trace.Erased {
		crash := t.trace.At(e.Crash)
		if crash == nil || crash.Node != boot.Node || crash.Inc+1 != boot.Inc {
			continue
		}
		waits, causes := t.halfOpenAfter(crash)
		if !waits || namesLoss(t.complaints(crash), e.Words) {
			lost = append(lost, printable(e.Words))
		} else if !causes {
			inBrief = "unsynced writes are lost too, but no error names their files"
		}
	}
	if len(lost) == 0 {
		return inBrief
	}
	if t.guests && len(lost) > phrase.MostErased {
		t.sortByImportance(lost, boot)
	}
	if i := slices.IndexFunc(lost, needsOldSemantics); i >= phrase.MostErased {
		lost[phrase.MostErased-1] = lost[i]
	}
	text := phrase.Erased(lost)
	if t.guests {
		return systemCalls.Replace(text)
	}
	return text
}

// needsOldSemantics reports whether a loss has the note that newer semantics rule it out. A summary must show one such loss.
func needsOldSemantics(loss string) bool { return strings.Contains(loss, "`semantics: ") }

// effects says which files a step wrote and which types of message it sent.
func (t *Teller) effects(step *sim.Record) string {
	var files, types []string
	receivers := map[string][]sim.NodeID{}
	records := t.trace.Records()
	for i := step.Seq; i < uint64(len(records)); i++ {
		switch r := &records[i]; {
		case r.Cause != step.Seq:
		case r.Kind == sim.KindWrite:
			files = appendNew(files, fmt.Sprintf("%q", plain(t.trace.NameOf(&r.Core))))
		case r.Kind == sim.KindSend && r.Peer != r.Node:
			name := t.typeOf(r)
			types, receivers[name] = appendNew(types, name), appendNew(receivers[name], r.Peer)
		}
	}
	var words []string
	if len(files) > 0 {
		words = append(words, "writes "+english.And(files))
	}
	for _, name := range types {
		words = append(words, "sends "+name+" to "+phrase.AndNodes(receivers[name]))
	}
	return fit(strings.Join(words, ", "), longestChanges)
}

func appendNew[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}
