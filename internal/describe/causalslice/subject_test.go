package causalslice_test

import (
	"testing"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
)

func TestAbout(t *testing.T) {
	for _, c := range []struct{ value, subject, want string }{
		{"c1#1 prepared, c2#1 waits", "c2#1", "c2#1 waits"},
		{"c1#12 prepared", "c1#1", ""},
		{"c1#12 prepared, c1#1 waits", "c1#1", "c1#1 waits"},
		{"l1: c1/2, l10: c3/1", "l10", "l10: c3/1"},
		{"l1 by c1 token 15 after token 21", "l1", "l1 by c1 token 15 after token 21"},
		{"", "l1", ""},
		{"l1", "", ""},
	} {
		if got := causalslice.About(c.value, c.subject); got != c.want {
			t.Errorf("About(%q, %q) = %q, want %q", c.value, c.subject, got, c.want)
		}
	}
}

// shelf shows the latest write to any of its boxes, one message a step.
type shelf struct{ written string }

type write struct{ text string }

func (s *shelf) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(write); ok {
		s.written = m.text
	}
}

func (s *shelf) View(v *sim.View) { v.Text("written", s.written) }

// A violation about box b1 rests on the last two writes to b1, though one to b2 came
// between them and the field shows the latest write only.
func TestSubjectHiddenByAnother(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	at := w.AddServer(func() sim.Node { return &shelf{} })
	texts := []string{"b1 by c1", "b1 by c2", "b2 by c1", "b1 by c3 after c2"}
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for _, text := range texts {
			p.Send(at, write{text})
			p.Sleep(1)
		}
	}))
	w.RunUntil(100)
	v := sim.Violation{Fields: []sim.Place{{Node: at, Field: "written"}}, Subject: "b1", Seq: w.Trace().Len}
	var got []string
	for _, item := range causalslice.Slice(w.Trace(), causalslice.OfViolation(v)).Records {
		if item.Why == "shows the violation" {
			got = append(got, item.Note)
		}
	}
	if len(got) != 2 || got[0] != "written b1 by c2" || got[1] != "written b1 by c3 after c2" {
		t.Errorf("the evidence is %q, want the last two writes to b1", got)
	}
}
