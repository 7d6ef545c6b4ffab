package follow

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// longestWork is for how long a server is taken to be working on what it was given.
const longestWork = sim.Time(30 * time.Second)

// byHandover finds the server that was the last to be given some missing work, in a reply, if it was stopped before it
// had sent anything about it.
//
//	1.000s  n1 sends BRPOP jobs 5, and gets ("jobs", "c1.3")
//	1.001s  n1 crashes
func (f *follower) byHandover(id string) {
	work := words.Of(id)
	names := func(text string) bool {
		said := words.Of(text)
		return !slices.ContainsFunc(work, func(part words.Word) bool {
			return !words.Contain(said, part)
		})
	}
	var taken *conns.Message
	for _, e := range f.events {
		m := e.Message
		switch {
		case !e.IsMessage() || !m.ToServer || !m.Sent.Node.IsServer():
		case names(m.Answer) && !names(m.Text) && m.Reply != nil && m.Reply.Arrived != nil:
			taken = m
		case names(m.Text) && taken != nil && m.Sent.Seq > taken.Reply.Arrived.Seq:
			taken = nil
		}
	}
	if len(work) == 0 || taken == nil || f.served[taken] {
		return
	}
	if slices.ContainsFunc(f.events, func(e *Event) bool { return e.IsMessage() && passesOn(e.Message, taken, names) }) {
		return
	}
	arrived := taken.Reply.Arrived
	stop := f.stopAfter(arrived)
	if stop == nil || stop.At-arrived.At > longestWork {
		return
	}
	const note = "%v %s %v later, and has sent nothing about %s"
	f.remark(taken, fmt.Sprintf(note, stop.Node, stopVerb(stop), between(arrived, stop), id), true)
	f.tellStop(stop)
}

// passesOn reports whether the node that has taken some work names it later in a reply or a push, which are a message or its answer.
func passesOn(m, taken *conns.Message, names func(string) bool) bool {
	later := func(x *conns.Message) bool {
		return x != nil && !x.ToServer && x.Sent.Node == taken.Sent.Node && x.Sent.Seq > taken.Reply.Arrived.Seq && names(x.Text)
	}
	return later(m) || later(m.Reply)
}
