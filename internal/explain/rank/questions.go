package rank

import (
	"cmp"
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/steps"
	"distsim/sim"
)

// topic is what a question asks about a step.
type topic uint8

// Topics before firstEffect are conditions: they are settled before the handler runs.
const (
	messageValue   topic = iota // a field of the message
	stateValue                  // a field of the node
	messageToState              // how the two compare
	stateToState                // how two fields of the node compare
	arrival                     // how the message came; see arrivals
	sinceAsked                  // how a field has moved since the step that led to this one
	sinceSent                   // how a field of the sender has moved since it sent the message

	change       // how the step moved a field
	newValue     // what it set a field to
	newToMessage // how that compares with the message
	newOrder     // how two fields compare, if the step has changed that
	disk         // whether it wrote and synced
	sends        // whether it sent a type of message, and before or after a sync
	sentValue    // a field of that message
	sentToState  // how it compares with the node
	sentToGot    // how it compares with the message received
	restored     // how a boot found a field, compared with before the crash
	erased       // whether a crash undid the step's change of a field
	unsynced     // whether a crash came before its write was synced
	acts         // whether it changed or sent anything

	topics
	firstEffect = change
)

// Answers, beside the values of enumerations.
const (
	none int64 = steps.Absent // the question does not apply

	less, equal, greater int64 = -1, 0, 1 // also: went down, stayed, went up
	differs              int64 = 2        // for values without an order

	no, yes int64 = 0, 1

	nobody, itself, theSender, another int64 = 0, 1, 2, 3
	notSent, sentAtOnce, sentAfterSync int64 = 0, 1, 2
	noWrite, writeOnly, writeAndSync   int64 = 0, 1, 2
)

// question is something to ask about each step of one handler. An answer that the failing run gives is a fact.
type question struct {
	topic  topic
	a, b   int // indices of the fields, or of the arrival
	fa, fb *steps.Field
	sent   *steps.Schema // for topics about a message that the step sent

	facts []*fact

	related        bool   // the types or names of the two fields show that they can be compared
	large, matches int    // how often one of them was above 2, and how often they were equal then
	matched        uint64 // a bit for each value, modulo 61, at which they were
}

// questionsFor lists all that can be asked about steps like the given ones, which have the same handler.
func questionsFor(like []*step) (all []*question) {
	state, got := like[0].State.Fields, like[0].Got.Schema.Fields
	each := func(t topic, fields []*steps.Field, sent *steps.Schema) {
		for i, f := range fields {
			if telling(t, f) {
				all = append(all, &question{topic: t, a: i, fa: f, sent: sent})
			}
		}
	}
	pairs := func(t topic, these, those []*steps.Field, sent *steps.Schema) {
		for i, a := range these {
			for j, b := range those {
				if canCompare(a, b) && (i < j || t != stateToState && t != newOrder) {
					all = append(all, &question{topic: t, a: i, b: j, fa: a, fb: b, sent: sent, related: related(t, a, b)})
				}
			}
		}
	}
	each(erased, state, nil)
	all = append(all, &question{topic: disk}, &question{topic: unsynced}, &question{topic: acts})
	if like[0].Kind == sim.KindBoot {
		each(restored, state, nil)
	} else {
		each(messageValue, got, nil)
		for _, t := range []topic{stateValue, sinceAsked, change, newValue} {
			each(t, state, nil)
		}
		pairs(messageToState, got, state, nil)
		pairs(stateToState, state, state, nil)
		pairs(newToMessage, state, got, nil)
	}
	pairs(newOrder, state, state, nil)
	for i := range arrivals {
		all = append(all, &question{topic: arrival, a: i})
	}
	var seen []*steps.Schema
	for _, s := range like {
		for _, m := range s.Sent {
			if !slices.Contains(seen, m.Schema) {
				seen = append(seen, m.Schema)
				all = append(all, &question{topic: sends, sent: m.Schema})
				each(sentValue, m.Schema.Fields, m.Schema)
				pairs(sentToState, m.Schema.Fields, state, m.Schema)
				pairs(sentToGot, m.Schema.Fields, got, m.Schema)
			}
		}
	}
	if i := slices.IndexFunc(like, func(s *step) bool { return s.senderNow != nil }); i >= 0 {
		sender := like[i].senderNow.State
		for i, f := range sender.Fields {
			if telling(sinceSent, f) {
				all = append(all, &question{topic: sinceSent, a: i, fa: f, sent: sender})
			}
		}
	}
	return all
}

// telling reports whether a question about one field can say something about a bug.
func telling(t topic, f *steps.Field) bool {
	switch t {
	case sinceAsked, sinceSent, restored, erased: // other steps select other entries of a map
		return f.Key == nil
	case stateValue: // most numbers are 0 in a small run only because it is small
		return f.Kind != steps.Number && f.Kind != steps.Text
	}
	return true
}

var duration = reflect.TypeFor[time.Duration]()

// canCompare reports whether two fields may hold the same kind of quantity.
func canCompare(a, b *steps.Field) bool {
	switch {
	case a.Kind != b.Kind || a.Kind == steps.Flag:
		return false
	case a.Type != nil && b.Type != nil:
		return a.Type == b.Type
	}
	return a.Kind != steps.Enum && a.Type != duration && b.Type != duration
}

// related reports whether two fields evidently belong together: they have the same name, or a message
// and the node have the same defined type there. Otherwise only their values can show it.
func related(t topic, a, b *steps.Field) bool {
	sameType := a.Type != nil && a.Type == b.Type && a.Type != duration
	return strings.EqualFold(lastWord(a.Name), lastWord(b.Name)) || t == messageToState && sameType && b.Nesting() <= 1
}

// lastWord is Term for log.lastTerm.
func lastWord(name string) string {
	name = strings.TrimRight(name, ")")
	i := strings.LastIndexFunc(name, func(r rune) bool { return r == '.' || r == '(' || r >= 'A' && r <= 'Z' })
	return strings.TrimLeft(name[max(i, 0):], ".(")
}

// meaningful reports whether the question compares nothing, or fields that belong together.
func (q *question) meaningful() bool {
	return q.fb == nil || q.related || bits.OnesCount64(q.matched) >= 3 && 2*q.matches >= q.large
}

// operands returns the values that a question about two fields compares.
func (q *question) operands(s *step) (a, b int64) {
	switch q.topic {
	case messageToState:
		return s.Got.Values.At(q.a), s.Before.At(q.b)
	case stateToState:
		return s.Before.At(q.a), s.Before.At(q.b)
	case newToMessage:
		if s.After.At(q.a) != s.Before.At(q.a) {
			return s.After.At(q.a), s.Got.Values.At(q.b)
		}
	case newOrder:
		return s.After.At(q.a), s.After.At(q.b)
	case sentToState:
		return s.sent(q.sent).At(q.a), s.After.At(q.b)
	case sentToGot:
		return s.sent(q.sent).At(q.a), s.Got.Values.At(q.b)
	}
	return none, none
}

// ask returns the answer for a step, or none.
func (q *question) ask(s *step) int64 {
	if q.fb != nil {
		return q.compare(s)
	}
	switch q.topic {
	case messageValue:
		return abstract(q.fa, s.Got.Values.At(q.a), s)
	case stateValue:
		return abstract(q.fa, s.Before.At(q.a), s)
	case arrival:
		return flag(s.arrivals>>q.a&1 == 1, none)
	case sinceAsked:
		if s.asked != nil && s.Kind != sim.KindTimer {
			return moved(q.fa, s.asked.After.At(q.a), s.Before.At(q.a))
		}
	case sinceSent:
		if s.senderNow != nil && s.senderNow.State == q.sent {
			return moved(q.fa, s.Origin.After.At(q.a), s.senderNow.After.At(q.a))
		}
	case change:
		old, now := s.Before.At(q.a), s.After.At(q.a)
		if old == none && now != none {
			return differs
		}
		return relation(q.fa, now, old)
	case newValue:
		if now := s.After.At(q.a); now != s.Before.At(q.a) {
			return abstract(q.fa, now, s)
		}
	case disk:
		return flag(s.Wrote, no) + flag(s.Wrote && s.Synced, no)
	case sends:
		for i := range s.Sent {
			if s.Sent[i].Schema == q.sent {
				return sentAtOnce + flag(s.Sent[i].Held, no)
			}
		}
		return notSent
	case sentValue:
		return abstract(q.fa, s.sent(q.sent).At(q.a), s)
	case restored:
		if s.crashed != nil {
			return moved(q.fa, s.crashed.After.At(q.a), s.After.At(q.a))
		}
	case erased:
		return flag(slices.Contains(s.erased, q.a), none)
	case unsynced:
		return flag(s.Unsynced, none)
	case acts:
		return flag(s.acts(), no)
	}
	return none
}

// compare answers a question about two fields, and learns whether they belong together.
func (q *question) compare(s *step) int64 {
	a, b := q.operands(s)
	answer := relation(q.fa, a, b)
	if !q.related && answer != none && max(a, b) > 2 {
		q.large++
		if a == b {
			q.matches++
			q.matched |= 1 << (a % 61)
		}
	}
	if q.topic == newOrder && (answer == equal || answer == relation(q.fa, s.Before.At(q.a), s.Before.At(q.b))) {
		return none
	}
	return answer
}

func relation(f *steps.Field, a, b int64) int64 {
	switch {
	case a == none || b == none:
		return none
	case a != b && f.Kind != steps.Number:
		return differs
	}
	return int64(cmp.Compare(a, b))
}

// moved is how a field went from one value to another, or none if it stayed.
func moved(f *steps.Field, old, now int64) int64 {
	if old == now {
		return none
	}
	return relation(f, now, old)
}

// abstract is what matters of a value by itself. Of a number or text, that is only whether it is zero.
func abstract(f *steps.Field, x int64, s *step) int64 {
	switch {
	case x == none || x == 0 || f.Kind == steps.Enum || f.Kind == steps.Flag:
		return x
	case f.Kind != steps.Node:
		return none
	case sim.NodeID(x) == s.Node:
		return itself
	case sim.NodeID(x) == s.Peer:
		return theSender
	}
	return another
}

// flag is yes if the condition holds.
func flag(condition bool, otherwise int64) int64 {
	if condition {
		return yes
	}
	return otherwise
}
