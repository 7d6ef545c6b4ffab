package compare

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/portable"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// eventOf puts a record into words, with the fields of its view that matter.
func eventOf(r *portable.Record, view portable.Values) *Event {
	if r == nil {
		return nil
	}
	return &Event{Record: r.Seq, At: r.At, Node: r.Node, Text: sentence(r), Then: fields(r, view)}
}

// contextOf is a record that both runs have.
func contextOf(r *portable.Record) *Event {
	if r.Kind == sim.KindBoot.String() { // which shows all fields
		return eventOf(r, nil)
	}
	return eventOf(r, r.View)
}

// events are two records that differ in some keys. Of their views only what differs is told.
func (c *comparison) events(x, y *portable.Record, keys []string) (a, b *Event) {
	if x == nil || y == nil {
		return eventOf(x, nil), eventOf(y, nil)
	}
	a, b = eventOf(x, without(x.View, y.View)), eventOf(y, without(y.View, x.View))
	if a.Text == b.Text && slices.Contains(keys, "due") {
		a.Text, b.Text = a.Text+until(x), b.Text+until(y)
	}
	return a, b
}

// tell puts two steps into words that differ in some keys: what each changed that the other did not,
// or else the first thing that only one of them did.
func (c *comparison) tell(x, y *step, keys []string) (a, b *Event) {
	if x == nil || y == nil || !slices.Contains(keys, "view") && !slices.Contains(keys, "effects") {
		a, b = x.event(nil), y.event(nil)
		if slices.Contains(keys, "timers") {
			timers := c.retimed(x, y)
			a.Then, b.Then = x.sets(timers[0]), y.sets(timers[1])
		}
		return a, b
	}
	v, w := c.both(x.View), c.both(y.View)
	a, b = x.event(without(v, w)), y.event(without(w, v))
	if a.Then != b.Then {
		return a, b
	}
	i := 0
	for i < min(len(x.effects), len(y.effects)) && c.sameEffect(x.effects[i], y.effects[i]) {
		i++
	}
	a.Then, b.Then = x.does(i), y.does(i)
	if c.fine && i < min(len(x.effects), len(y.effects)) && otherBytes(x.effects[i], y.effects[i]) {
		a.Then, b.Then = a.Then+contents(x.effects[i]), b.Then+contents(y.effects[i])
	}
	return a, b
}

// contents tells a write from another one to the same file.
func contents(write *portable.Record) string {
	if write.Digest == "" {
		return fmt.Sprintf(": %d B", write.K)
	}
	return fmt.Sprintf(": %d B with hash %.8s", write.K, write.Digest)
}

// sets tells how a step set a timer.
func (s *step) sets(timer *portable.Record) string {
	return fmt.Sprintf("sets timer %s to %v", phrase.Bare(timer.Name), s.duration(timer))
}

func (s *step) event(view portable.Values) *Event {
	if s == nil {
		return nil
	}
	return eventOf(s.Record, view)
}

const nothingMore = "nothing more"

// does tells one effect of a step.
func (s *step) does(i int) string {
	if i >= len(s.effects) {
		return nothingMore
	}
	r := *s.effects[i]
	if r.Kind == sim.KindUnsent.String() {
		r.Kind = sim.KindSend.String()
	}
	r.Fate = ""
	return strings.TrimPrefix(sentence(&r), r.Node+" ")
}

// without are the fields that another view does not have alike.
func without(v, other portable.Values) (out portable.Values) {
	for _, f := range v {
		if text, ok := other.Get(f.Name); !ok || text != f.Text {
			out = append(out, f)
		}
	}
	return out
}

// fields lists values, such as "role leader, leader n2", without the name of the part that the step is
// in.
func fields(r *portable.Record, view portable.Values) string {
	part, _, _ := strings.Cut(r.Name, "/")
	var list []string
	for _, f := range view {
		list = append(list, strings.TrimPrefix(f.Name, part+".")+" "+f.Text)
	}
	return strings.Join(list, ", ")
}

// sentence says what happened.
func sentence(r *portable.Record) string {
	e := phrase.Event{Kind: r.Kind, Node: r.Node, Peer: r.Peer, Type: r.Name, Text: r.Text, Fate: r.Fate,
		Incarnation: r.Inc, K: r.K, Due: r.Due, Skew: time.Duration(r.Skew)}
	switch {
	case r.Peer != "", r.Kind == sim.KindTimer.String():
		e.Type = phrase.Bare(r.Name)
	case r.Kind == sim.KindDraw.String():
		e.Type = r.Name[strings.LastIndexByte(r.Name, '/')+1:]
	}
	if first, _, _ := strings.Cut(r.Text, " "); r.Peer != "" && strings.EqualFold(first, e.Type) {
		e.Type = "" // the summary begins with it
	}
	return e.Sentence()
}

// until says when a message arrives or a sync is over, and which duration was drawn.
func until(r *portable.Record) string {
	if r.Kind == sim.KindDraw.String() {
		return fmt.Sprintf(": %v", r.Due)
	}
	return fmt.Sprintf(", until %v", r.Due)
}
