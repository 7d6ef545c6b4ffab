package saga

import (
	"maps"
	"strings"

	"distsim/nodes/events"
)

// Step is a local transaction of a saga. Its stream has an event for each time that it was taken,
// undone or refused: a word, and the order.
type Step struct {
	stream                 string
	taken, undone, refused string // the words
	limit                  int    // how many orders can have taken it, and not undone it, at once
}

// Payment charges an order, if no more than limit orders are charged. Its compensation is a refund.
func Payment(limit int) Step { return Step{"payment", "charged", "refunded", "declined", limit} }

// Stock reserves one of limit items for an order. Its compensation is to release it.
func Stock(limit int) Step { return Step{"stock", "reserved", "released", "unavailable", limit} }

// ledger is the state of a step: the latest word about each order.
type ledger struct {
	word  map[string]string
	taken int
}

func (s Step) fold(l ledger, data string) ledger {
	word, order, _ := strings.Cut(data, " ")
	next := ledger{map[string]string{}, l.taken}
	maps.Copy(next.word, l.word)
	next.word[order] = word
	switch word {
	case s.taken:
		next.taken++
	case s.undone:
		next.taken--
	}
	return next
}

// take is the command that takes the step for an order, or refuses it. It does nothing the second
// time.
func (s Step) take(order string) func(ledger) []string {
	return func(l ledger) []string {
		switch {
		case l.word[order] != "":
			return nil
		case l.taken >= s.limit:
			return []string{s.refused + " " + order}
		default:
			return []string{s.taken + " " + order}
		}
	}
}

// undo is the compensation. A step that was not taken is refused, so that it never will be.
func (s Step) undo(order string) func(ledger) []string {
	return func(l ledger) []string {
		switch l.word[order] {
		case s.taken:
			return []string{s.undone + " " + order}
		case "":
			return []string{s.refused + " " + order}
		default:
			return nil
		}
	}
}

// participant is a step with the state of its stream.
type participant struct {
	Step
	ledger events.Aggregate[ledger]
}

func newParticipant(s Step) *participant {
	return &participant{s, events.Aggregate[ledger]{Stream: s.stream, Fold: s.fold}}
}

// do executes a command for an order. The result is the latest word about it; it is not ok if the
// store did not answer in time.
func (p *participant) do(s *events.Session, command func(order string) func(ledger) []string, order string) (word string, ok bool) {
	outcome := p.ledger.Do(s, command(order))
	return p.ledger.State().word[order], answered(outcome)
}

// answered reports whether it is known what became of a command.
func answered(o events.Outcome) bool { return o == events.Done || o == events.Declined }
