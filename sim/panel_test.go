package sim

import "testing"

func TestPanelLooksOncePerEventHoweverItsRulesAreListed(t *testing.T) {
	type wrapped struct{ Invariant }
	other := Observe(func(*World, NodeID) {})
	for _, c := range []struct {
		name string
		list func(a, b Invariant) []Invariant
		want []string
	}{
		{"together", func(a, b Invariant) []Invariant { return []Invariant{a, b} }, []string{"a n2", "b n2"}},
		{"apart", func(a, b Invariant) []Invariant { return []Invariant{a, other, b} }, []string{"a n2", "b n2"}},
		{"reversed", func(a, b Invariant) []Invariant { return []Invariant{b, a} }, []string{"b n2", "a n2"}},
		{"wrapped", func(a, b Invariant) []Invariant { return []Invariant{a, wrapped{b}} }, []string{"a n2", "b n2"}},
		{"filtered", func(a, _ Invariant) []Invariant { return []Invariant{a} }, []string{"a n2"}},
	} {
		var p *Panel
		var looks []NodeID
		p = NewPanel(func(_ *World, node NodeID) {
			looks = append(looks, node)
			for rule := 2; rule >= 0 && node != Server(1); rule-- {
				p.Report(rule, &Violation{Detail: node.String()})
			}
		}, "a", "", "b")
		w := New(Config{Invariants: c.list(p.Invariants()[0], p.Invariants()[1])})
		w.AddServer(Go(func(*Proc) {}))
		w.RunUntil(0)
		w.Crash(Server(1), LoseAll) // a second look within one event
		w.AddServer(Go(func(*Proc) {}))
		w.RunUntil(0)
		w.Close()
		var got []string
		for _, v := range w.Violations() {
			got = append(got, v.Property+" "+v.Detail)
		}
		equalSlices(t, c.name+": looks", looks, []NodeID{Server(1), Server(1), Server(2)})
		equalSlices(t, c.name+": violations", got, c.want)
	}
}

func TestPerNodeKeepsMachinesApart(t *testing.T) {
	var p PerNode[NodeID]
	first := p.Of(Server(1))
	ids := []NodeID{Client(1), Server(1), Server(2), Client(40), 0}
	for _, id := range ids {
		*p.Of(id) += id
	}
	for _, id := range ids {
		if got := *p.Of(id); got != id {
			t.Errorf("%v has the value of %v", id, got)
		}
	}
	if first != p.Of(Server(1)) {
		t.Error("the value of n1 has moved")
	}
}
