package compare

import (
	"slices"
	"strconv"

	"distsim/internal/describe/portable"
	"distsim/sim"
)

func (l *Later) none() bool {
	return len(l.Views) == 0 && len(l.Operations) == 0 && len(l.Findings) == 0 && len(l.Messages) == 0
}

// later compares the ends.
func (c *comparison) later() Later {
	l := Later{Views: []View{}, Operations: []Change{}, Findings: []Change{}, Messages: []Change{}}
	for _, name := range names(c.a.machines, c.b.machines) {
		if fields := c.ends(name); len(fields) > 0 {
			l.Views = append(l.Views, View{name, fields})
		}
	}
	l.Operations = merged(answers(c.a.Operations), answers(c.b.Operations))
	l.Findings = merged(verdicts(c.a.Findings), verdicts(c.b.Findings))
	l.Messages = merged(fates(c.a.Records), fates(c.b.Records))
	return l
}

func names(lists ...[]*machine) (out []string) {
	for _, list := range lists {
		for _, m := range list {
			if !slices.Contains(out, m.name) {
				out = append(out, m.name)
			}
		}
	}
	return out
}

// ends are the fields that a machine shows differently in the end.
func (c *comparison) ends(name string) []Change {
	return slices.DeleteFunc(merged(c.a.machine(name).last(), c.b.machine(name).last()), func(f Change) bool {
		return !c.a.fields[f.What] || !c.b.fields[f.What]
	})
}

// last is what a machine shows in the end.
func (m *machine) last() (view portable.Values) {
	for _, s := range m.steps {
		for _, f := range s.View {
			view = set(view, f)
		}
	}
	return view
}

func set(v portable.Values, f portable.Value) portable.Values {
	i := slices.IndexFunc(v, func(x portable.Value) bool { return x.Name == f.Name })
	if i < 0 {
		return append(v, f)
	}
	v[i] = f
	return v
}

// merged lists the texts that differ, those of A first.
func merged(a, b portable.Values) []Change {
	out, other := []Change{}, map[string]string{}
	for _, x := range b {
		other[x.Name] = x.Text
	}
	for _, x := range a {
		out = changes(out, x.Name, x.Text, other[x.Name])
		delete(other, x.Name)
	}
	for _, x := range b {
		if text, left := other[x.Name]; left {
			out = changes(out, x.Name, "", text)
		}
	}
	return out
}

func answers(ops []portable.Operation) (out portable.Values) {
	for _, o := range ops {
		text := o.Answer
		if text == "" {
			text = o.Outcome
		}
		out = append(out, portable.Value{Name: o.ID + " " + o.Call, Text: text})
	}
	return out
}

func verdicts(findings []portable.Finding) (out portable.Values) {
	for _, f := range findings {
		out = set(out, portable.Value{Name: f.Property, Text: f.Verdict})
	}
	return out
}

// fates counts the messages that did not arrive, by what became of them.
func fates(records []portable.Record) (out portable.Values) {
	for _, fate := range []sim.Fate{sim.Lost, sim.Cut, sim.Down, sim.Late, sim.Broken} {
		n := 0
		for i := range records {
			if records[i].Fate == fate.String() {
				n++
			}
		}
		out = append(out, portable.Value{Name: fate.String(), Text: strconv.Itoa(n)})
	}
	return out
}
