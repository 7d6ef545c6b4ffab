package transcript

import (
	"fmt"
	"strings"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// nameOf is the name of a record's type, without the part when no other part
// has such a type.
func (t *teller) nameOf(r *sim.Record) string {
	if t.short == nil {
		t.short = shortNames(t.t.Names)
	}
	return t.short[r.Type]
}

func shortNames(all []sim.Name) []string {
	tail := func(name string) string { return name[strings.LastIndexByte(name, '/')+1:] }
	count := map[string]int{}
	for _, n := range all {
		count[tail(n.Name)]++
	}
	out := make([]string, len(all))
	for i, n := range all {
		out[i] = n.Name
		if short := tail(n.Name); count[short] == 1 {
			out[i] = short
		}
	}
	return out
}

// event is a record with the short name of its type, and no more text than fits a line.
func (t *teller) event(r *sim.Record) phrase.Event {
	e := phrase.Of(r, t.nameOf(r))
	room := longest
	if strings.HasPrefix(e.Type, "tcp:") || strings.HasPrefix(e.Type, "udp:") {
		room *= 3 // the payload of a guest, like its log lines
	}
	e.Text = phrase.Cut(t.clocks.In(e.Text), room)
	return e
}

// step is the compact notation for what a step did: what came, and what it changed.
func (t *teller) step(r *sim.Record) string {
	var came string
	switch r.Kind {
	case sim.KindTimer:
		came = fmt.Sprintf("%v: %s", r.Node, t.nameOf(r))
	case sim.KindResume:
		came = t.event(r).Sentence()
	case sim.KindBoot:
		came = fmt.Sprintf("%s, incarnation %d", t.event(r).Sentence(), r.Inc)
	default:
		came = fmt.Sprintf("%v ← %v %s", r.Node, r.Peer, t.event(r).Message())
	}
	return came + t.changes(r)
}

// sentence is step for prose: who becomes what, and on what.
func (t *teller) sentence(r *sim.Record) string {
	var words []string
	n, becomes := t.cluster.node(r.Node), ""
	for _, f := range t.o.news(r) {
		switch {
		case called(f, "role") && becomes == "":
			becomes = " becomes " + f.Value()
		case called(f, "term") && becomes != "":
			becomes += " in term " + f.Value()
		default:
			words = append(words, changed(n, f))
		}
	}
	list := strings.Join(words, ", ")
	switch {
	case becomes == "" && list != "":
		list = ": " + list
	case list != "":
		list = " (" + list + ")"
	}
	switch r.Kind {
	case sim.KindTimer:
		return fmt.Sprintf("%v%s%s, after %s", r.Node, becomes, list, t.nameOf(r))
	case sim.KindDeliver:
		return fmt.Sprintf("%v%s%s, on %s from %v", r.Node, becomes, list, t.event(r).Message(), r.Peer)
	default:
		return t.step(r)
	}
}

// changes lists the fields a step changed.
func (t *teller) changes(r *sim.Record) string {
	news := t.o.news(r)
	if len(news) == 0 {
		return ""
	}
	n := t.cluster.node(r.Node)
	words := make([]string, 0, len(news))
	for _, f := range news {
		words = append(words, changed(n, f))
	}
	return ": " + strings.Join(words, ", ")
}

// changed is one field's change, as the node's older value stands: term 2→3.
func changed(n *node, f sim.Field) string {
	value := f.Value()
	for _, old := range n.fields {
		if old.Name == f.Name && !empty(old.Value()) && n.up {
			return f.Name + " " + phrase.Cut(old.Value(), longest) + "→" + phrase.Cut(shown(value), longest)
		}
	}
	return f.Name + " " + phrase.Cut(shown(value), longest)
}

func empty(value string) bool { return value == "" || value == "-" }

func shown(value string) string {
	if value == "" {
		return "-"
	}
	return value
}

// banner is the text of a full-width line.
func banner(r *sim.Record) string {
	switch {
	case r.Kind != sim.KindViolated:
		return phrase.Of(r, "").Action()
	case r.K == 1:
		return "VIOLATED (liveness) " + r.Text
	default:
		return "VIOLATED " + r.Text
	}
}
