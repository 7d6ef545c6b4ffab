package step

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// condition is what a step must be like: all terms hold for one of its records.
type condition struct {
	text  string
	terms []term
}

type term func(p *path, at int, r *sim.Record) bool

func violated(p *path, at int, _ *sim.Record) bool { return len(p.broken[at]) > 0 }

// kinds are the words for some kinds of records.
func kinds() map[string]term {
	of := func(kinds ...sim.Kind) term {
		return func(_ *path, _ int, r *sim.Record) bool { return slices.Contains(kinds, r.Kind) }
	}
	return map[string]term{
		"violation": violated,
		"fault":     of(sim.KindFault, sim.KindHeal),
		"lost":      of(sim.KindSend, sim.KindMiss, sim.KindUnsent), // of sends only the lost ones are looked at
		"crash":     of(sim.KindCrash, sim.KindHalt),
		"ask":       of(sim.KindInvoke),
		"answer":    of(sim.KindReturn),
		"log":       of(sim.KindLog),
	}
}

// holds reports whether a step fulfils the condition.
func (c *condition) holds(p *path, at int) bool {
	fits := func(seq uint64) bool {
		r := p.at(seq)
		return !slices.ContainsFunc(c.terms, func(t term) bool { return !t(p, at, r) })
	}
	return fits(p.steps[at].seq) || slices.ContainsFunc(p.steps[at].rest, func(seq uint64) bool { return p.notable(seq) && fits(seq) })
}

// notable reports whether what a step has done counts as something that happened. Its messages do when they
// arrive, or are lost at once.
func (p *path) notable(seq uint64) bool {
	switch r := p.at(seq); r.Kind {
	case sim.KindSend:
		return r.Fate.Gone()
	case sim.KindWrite, sim.KindSync, sim.KindSynced, sim.KindDraw:
		return false
	default:
		return true
	}
}

// condition reads what to look for.
func (p *path) condition(words []string) (condition, error) {
	c := condition{text: strings.Join(words, " ")}
	for _, word := range words {
		t, err := p.term(word)
		if err != nil {
			return c, err
		}
		c.terms = append(c.terms, t)
	}
	return c, nil
}

func (p *path) term(word string) (term, error) {
	if t := kinds()[strings.ToLower(word)]; t != nil {
		return t, nil
	}
	if from, to, ok := strings.Cut(word, ">"); ok {
		return p.route(from, to)
	}
	if id, err := p.node(word); err == nil {
		return func(_ *path, _ int, r *sim.Record) bool { return r.Node == id }, nil
	}
	name, value, valued := strings.Cut(word, "=")
	if !valued && slices.ContainsFunc(p.trace.Names, func(n sim.Name) bool { return means(name, n.Name) }) {
		return func(p *path, _ int, r *sim.Record) bool { return means(name, p.trace.NameOf(&r.Core)) }, nil
	}
	id, field, err := p.place(name)
	if err != nil {
		return nil, err
	}
	return func(p *path, _ int, r *sim.Record) bool {
		return (id == 0 || r.Node == id) && slices.ContainsFunc(r.Fields, func(f sim.Field) bool {
			return called(f.Name, field) && (!valued || p.hasValue(f, value))
		})
	}, nil
}

// hasValue reports whether a field has a value, as it is stored or as it is displayed.
func (p *path) hasValue(f sim.Field, value string) bool {
	return strings.EqualFold(f.Value(), value) || strings.EqualFold(p.clocks.In(f.Value()), value)
}

// route fits messages from one machine to another.
func (p *path) route(from, to string) (term, error) {
	a, err := p.node(from)
	if err != nil {
		return nil, err
	}
	b, err := p.node(to)
	if err != nil {
		return nil, err
	}
	return func(_ *path, _ int, r *sim.Record) bool {
		message := r.Kind == sim.KindSend || r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss || r.Kind == sim.KindUnsent
		return message && r.From() == a && r.To() == b
	}, nil
}

// node reads the name of a machine of the run.
func (p *path) node(word string) (sim.NodeID, error) {
	all := slices.Concat(p.result.Servers, p.result.Clients)
	id, err := sim.ParseNodeID(strings.ToLower(word))
	if err != nil || !slices.Contains(all, id) {
		return 0, fmt.Errorf("unknown node %q; the run has %s and %s", word,
			english.Plural(len(p.result.Servers), "server"), english.Plural(len(p.result.Clients), "client"))
	}
	return id, nil
}

// place reads a field, of one machine or of any (0): n1.role, role.
func (p *path) place(word string) (sim.NodeID, string, error) {
	var id sim.NodeID
	field := word
	if before, after, ok := strings.Cut(word, "."); ok {
		if parsed, err := sim.ParseNodeID(strings.ToLower(before)); err == nil && parsed != 0 {
			if id, err = p.node(before); err != nil {
				return 0, "", err
			}
			field = after
		}
	}
	known := map[string]bool{}
	for i := range p.records {
		for _, f := range p.records[i].Fields {
			if id == 0 || p.records[i].Node == id {
				known[f.Name] = true
			}
		}
	}
	names := slices.Sorted(maps.Keys(known))
	if slices.ContainsFunc(names, func(name string) bool { return called(name, field) }) {
		return id, field, nil
	}
	for i, name := range names {
		names[i] = phrase.Bare(name)
	}
	if id != 0 {
		return 0, "", fmt.Errorf("%v has no field %q%s", id, field, engine.Suggest(field, names))
	}
	for _, n := range p.trace.Names[1:] {
		names = append(names, phrase.Bare(n.Name))
	}
	names = append(names, slices.Sorted(maps.Keys(kinds()))...)
	return 0, "", fmt.Errorf("no node, field, message or timer is called %q%s", word, engine.Suggest(word, names))
}

// called reports whether a field has a name, perhaps within a part.
func called(field, name string) bool {
	return strings.EqualFold(field, name) || strings.HasSuffix(strings.ToLower(field), "."+strings.ToLower(name))
}

// means reports whether a word stands for a type: its end, or all of it.
func means(word, name string) bool {
	word, name = strings.ToLower(word), strings.ToLower(name)
	return word == name || word != "" && (strings.HasSuffix(name, "/"+word) || strings.HasSuffix(name, "."+word))
}
