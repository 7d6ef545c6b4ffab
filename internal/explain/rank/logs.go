package rank

import (
	"cmp"
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A trait is what a log line or message may have in common with those of other runs.
type trait struct {
	shape    string // its text, with numbers masked
	repeated bool   // its node has had the very same before
	after    string // the shape of the node's previous event with the same identifier
}

// logTable counts the runs that have each trait of the failing one.
type logTable struct {
	own   []tracedEvent
	runs  map[trait]*counts
	total counts
}

type tracedEvent struct {
	*activity.Event
	trait
	earlier *activity.Event // that the trait refers to
}

func newLogTable(failing guestRun) *logTable {
	t := &logTable{own: traitsOf(failing), runs: map[trait]*counts{}, total: counts{failsNearby: 1}}
	for _, e := range t.own {
		t.runs[e.trait] = &counts{failsNearby: 1}
	}
	return t
}

func (t *logTable) add(r guestRun) {
	t.total[r.class]++
	counted := map[trait]bool{}
	for _, e := range traitsOf(r) {
		if c := t.runs[e.trait]; c != nil && !counted[e.trait] {
			c[r.class]++
			counted[e.trait] = true
		}
	}
}

// traitsOf lists each log line and each message that has arrived, once for each of its traits.
func traitsOf(r guestRun) (all []tracedEvent) {
	type key struct {
		node sim.NodeID
		kind sim.Kind
		text string
	}
	byContent, byIdentifier := map[key]*activity.Event{}, map[key]*activity.Event{}
	for _, e := range activity.Of(r.Trace, r.end) {
		if e.Routine || e.Kind != sim.KindLog && e.Kind != sim.KindDeliver {
			continue
		}
		all = append(all, tracedEvent{Event: e, trait: trait{shape: e.Shape}})
		ids := e.Identifiers()
		if len(ids) == 0 {
			continue
		}
		content, id := key{e.Node, e.Kind, e.Exact()}, key{e.Node, e.Kind, ids[0]}
		if same := byContent[content]; same != nil && !askedAnew(same, e) {
			all = append(all, tracedEvent{e, trait{shape: e.Shape, repeated: true}, same})
		} else if previous := byIdentifier[id]; same == nil && previous != nil && previous.Mentions(e) {
			all = append(all, tracedEvent{e, trait{shape: e.Shape, after: previous.Shape}, previous})
		}
		byContent[content], byIdentifier[id] = e, e
	}
	return all
}

// askedAnew reports whether a client has sent a request after the reply to an equal one, as for its next operation.
func askedAnew(earlier, e *activity.Event) bool {
	if !e.IsMessage() || !e.Peer.IsClient() {
		return false
	}
	reply := earlier.Message.Reply
	return reply != nil && reply.Arrived != nil && reply.Arrived.Seq < e.Message.Sent.Seq
}

// score is high for a trait that failing runs have and passing ones lack. Of equal ones, it prefers a log line and a simple trait.
func (t *logTable) score(e tracedEvent) int {
	rarity := func(c class) int { return surprise(t.runs[e.trait][c], t.total[c]) }
	score := rarity(passesNearby) + rarity(ordinary) - 2*rarity(failsNearby) - 2*rarity(failsApart)
	if e.after != "" {
		score -= 50
	}
	if e.Kind != sim.KindLog {
		score -= 50
	}
	return score
}

// unusual returns the best events whose traits at least half of the failing runs have, and at most a third of the passing ones.
func (t *logTable) unusual() (out []Step) {
	all := slices.DeleteFunc(slices.Clone(t.own), func(e tracedEvent) bool {
		c, passing := t.runs[e.trait], t.total.passing()+t.total[ordinary]
		return 2*c.failing() < t.total.failing() || passing == 0 || 3*(c.passing()+c[ordinary]) > passing
	})
	slices.SortStableFunc(all, func(a, b tracedEvent) int { return cmp.Compare(t.score(b), t.score(a)) })
	for len(all) > 0 && len(out) < top {
		e := all[0]
		c := t.runs[e.trait]
		text, _ := e.Sentence()
		out = append(out, Step{Record: e.Seq, At: e.At, Node: e.Node, Text: text, Reason: e.reason(),
			Failing: Count{c.failing(), t.total.failing()}, Passing: Count{c.passing(), t.total.passing()}, OrdinaryRuns: Count{c[ordinary], t.total[ordinary]}})
		all = slices.DeleteFunc(all, func(x tracedEvent) bool { return x.Shape == e.Shape || e.Message != nil && x.Message == e.Message })
	}
	return out
}

func (e tracedEvent) reason() string {
	const longest = 60
	what := "line"
	if e.IsMessage() {
		what = "message"
	}
	switch {
	case e.repeated:
		return "it repeats the " + what + " at " + phrase.Seconds(e.earlier.At)
	case e.after != "":
		return "it follows “" + words.Quote(e.earlier.Content, longest, e.Identifiers()...) + "”"
	case e.IsMessage() && e.Message.Reply != nil:
		return "it gets the reply " + words.Quote(e.Message.Answer, longest)
	case e.IsMessage() && e.Message.Unanswered():
		return "it gets no reply"
	}
	return "a " + what + " like this"
}
