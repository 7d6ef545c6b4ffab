package traffic

import (
	"slices"
	"strings"

	"distsim/internal/guests"
)

type part = guests.Part

// A ledger numbers the requests of a connection, across changes of its protocol.
type ledger struct {
	asked, answered int  // the highest number of a request, and of a reply
	untracked       bool // replies can no longer be paired
}

// An exchange is a request with its replies. Its first part numbers it.
type exchange struct {
	number       int
	housekeeping bool
	answered     bool
}

// request adds the beginning of a request, or a later part of it.
func (t *title) request(x *exchange, p part) {
	p.Continues = x.number != 0
	if !p.Continues {
		t.asked++
		x.number = t.asked
	}
	p.Role, p.Number, p.Housekeeping = guests.Request, x.number, x.housekeeping
	t.add(p)
}

// reply adds a part of the answer to a request. Without a request it is a push.
func (t *title) reply(x *exchange, p part) {
	if x.number == 0 {
		t.push(p)
		return
	}
	p.Role, p.Number, p.Continues = guests.Reply, x.number, x.answered
	p.Housekeeping = p.Housekeeping || x.housekeeping && !p.Failed
	x.answered = true
	t.answered = max(t.answered, x.number)
	t.add(p)
}

func (t *title) push(p part) {
	t.add(part{Role: guests.Push, Text: p.Text, Housekeeping: p.Housekeeping})
}

func (t *title) add(p part) {
	if p.Housekeeping {
		p.Text = printable(p.Text)
	} else {
		p.Text = finish(p.Text)
	}
	p.Text = strings.Clone(p.Text) // a trace must not keep the message that it was cut from
	t.parts = append(t.parts, p)
}

func (t *title) payload(protocol guests.Protocol) guests.Payload {
	p := guests.Payload{Protocol: protocol, Title: t.String(), Untracked: t.untracked}
	if !t.untracked {
		p.Parts, p.Session = t.parts, t.session
	}
	works := t.works || slices.ContainsFunc(p.Parts, func(x part) bool { return !x.Housekeeping })
	p.Fragment = t.text == "" && len(t.chores) == 0 && len(p.Parts) == 0
	p.Housekeeping = !works && !p.Fragment
	return p
}

// answer adds a reply that the title shows too.
func (t *title) answer(x *exchange, text string) {
	t.say(text)
	t.reply(x, part{Text: text})
}

// announce adds a push that the title shows too.
func (t *title) announce(text string) {
	t.say(text)
	t.push(part{Text: text})
}
