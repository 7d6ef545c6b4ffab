package step

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// headline is a step in a sentence.
func (p *path) headline(i int) string {
	r := p.event(i)
	text, note := p.teller.Event(r.Seq, "")
	if note != "" {
		return text + " (" + note + ")"
	}
	if said := r.Kind == sim.KindDeliver && r.Peer != r.Node; text != "" && (said || len(r.Fields) > 0 || r.Kind == sim.KindBoot || r.Kind == sim.KindFault) {
		return text
	}
	for _, seq := range p.steps[i].rest {
		if x := p.at(seq); x.Kind == sim.KindInvoke || x.Kind == sim.KindLog {
			return p.plainly(x)
		}
	}
	return p.plainly(r)
}

// plainly describes a record, whatever it led to. A message that does not arrive is marked.
func (p *path) plainly(r *sim.Record) string {
	name := p.trace.NameOf(&r.Core)
	if r.Peer != 0 || r.Kind == sim.KindTimer {
		name = phrase.Bare(name)
	}
	text := phrase.Of(r, name).Sentence()
	if r.Kind == sim.KindMiss || r.Kind == sim.KindSend && r.Fate.Gone() {
		return "✗ " + text
	}
	return text
}

// fate says why a message did not arrive.
func fate(r *sim.Record) string { return phrase.Of(r, "").Loss() }

// details are what else there is to say of a step, a line each.
func (p *path) details(i int) []string {
	r := p.event(i)
	var out []string
	if len(r.Fields) > 0 {
		out = append(out, p.changes(r))
	}
	viewed := len(r.Fields) > len(p.result.Fields[r.Seq]) // or the headline names the message or timer
	if on := phrase.Bare(p.trace.NameOf(&r.Core)); viewed && r.Kind == sim.KindTimer {
		out = append(out, "on its timer "+on)
	} else if viewed && r.Kind == sim.KindDeliver && r.Peer != r.Node {
		out = append(out, fmt.Sprintf("on %s from %v", on, r.Peer))
	}
	out = append(out, p.sends(i)...)
	for _, seq := range p.steps[i].rest {
		switch x := p.at(seq); x.Kind {
		case sim.KindInvoke, sim.KindReturn, sim.KindLog, sim.KindCrash, sim.KindRestart, sim.KindPause, sim.KindHalt, sim.KindClock, sim.KindWipe:
			out = append(out, p.plainly(x))
		case sim.KindUnsent:
			out = append(out, fmt.Sprintf("✗ never sent: %s to %v", phrase.Bare(p.trace.NameOf(&x.Core)), x.Peer))
		}
	}
	if clocks := p.clocks.AtEvent(r.Seq, r.At); clocks != "" {
		out = append(out, "clocks: "+clocks)
	}
	head := plain(p.clocks.In(p.headline(i)))
	out = slices.DeleteFunc(out, func(line string) bool { return strings.HasPrefix(head, plain(p.clocks.In(line))) })
	for _, f := range p.broken[i] {
		out = append(out, fmt.Sprintf("✗ %s %v: %s", f.Property, f.Verdict, f.Detail))
	}
	return out
}

// changes lists the fields that a step changed: role backup → primary.
func (p *path) changes(r *sim.Record) string {
	old := map[string]string{}
	for _, f := range p.view(r.Node, r.Seq-1) {
		old[f.Name] = f.Value()
	}
	var words []string
	for _, f := range r.Fields {
		was, now := old[f.Name], cmp.Or(f.Value(), "-")
		switch {
		case r.Kind != sim.KindBoot && was != "":
			words = append(words, fmt.Sprintf("%s %s → %s", f.Name, was, now))
		case r.Kind != sim.KindBoot || now != "-" && now != "0": // of a new machine what it has
			words = append(words, f.Name+" "+now)
		}
	}
	return strings.Join(words, ", ")
}

// sends are what a step sent, by type and fate, a line each.
func (p *path) sends(i int) []string {
	var kinds []string
	to := map[string][]string{}
	for _, seq := range p.steps[i].rest {
		x := p.at(seq)
		if x.Kind != sim.KindSend || x.Peer == x.Node {
			continue
		}
		name := phrase.Bare(p.trace.NameOf(&x.Core))
		kind := "sends " + name + " to %s"
		if x.Fate.Gone() {
			kind = "✗ " + name + " to %s: " + fate(x)
		}
		if to[kind] == nil {
			kinds = append(kinds, kind)
		}
		to[kind] = append(to[kind], x.Peer.String())
	}
	out := make([]string, len(kinds))
	for i, kind := range kinds {
		out[i] = strings.Replace(kind, "%s", strings.Join(to[kind], " "), 1)
	}
	return out
}

// card prints a step with all that there is to say of it.
func (s *Session) card() {
	p := s.now
	r := p.event(s.at)
	head := s.head("", r)
	s.say(head, "%s", p.headline(s.at))
	for _, line := range p.details(s.at) {
		s.say(strings.Repeat(" ", len(head)), "%s", line)
	}
}

// line prints a step that is only passed.
func (s *Session) line(i int) {
	mark := ""
	if len(s.now.broken[i]) > 0 {
		mark = "✗"
	}
	s.say(s.head(mark, s.now.event(i)), "%s", s.now.headline(i))
}
