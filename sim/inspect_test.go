package sim

import "testing"

func TestAssertSendsJudgesUntilItIsViolated(t *testing.T) {
	asked := 0
	w := New(Config{Invariants: []Invariant{AssertSends("small", func(_ *World, from, _ NodeID, m Message) *Violation {
		if asked++; m.(int) < 2 {
			return nil
		}
		return &Violation{Nodes: []NodeID{from}}
	})}})
	defer w.Close()
	w.AddServer(Go(func(p *Proc) {
		for i := range 5 {
			p.Send(Server(2), i)
		}
	}))
	w.AddServer(Go(func(*Proc) {}))
	w.RunUntil(1)
	equal(t, "messages judged", asked, 3)
	equal(t, "calls for an event", len(w.inspectors), 0)
	if v := w.Violations(); len(v) != 1 || v[0].Property != "small" {
		t.Errorf("violations %v, want one of small", v)
	}
}

func TestAnyPaused(t *testing.T) {
	w := New(Config{})
	defer w.Close()
	a, b := w.AddServer(Go(func(*Proc) {})), w.AddServer(Go(func(*Proc) {}))
	w.RunUntil(1)
	equal(t, "at first", w.AnyPaused(), false)
	w.Pause(a)
	w.Pause(a)
	w.Pause(b)
	w.Resume(a)
	w.RunUntil(2)
	equal(t, "with one of two resumed", w.AnyPaused(), true)
	w.Crash(b, LoseAll)
	equal(t, "with the other crashed", w.AnyPaused(), false)
}
