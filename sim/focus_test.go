package sim

import (
	"fmt"
	"strings"
	"testing"
)

// sightings is what an observer has seen of the servers.
type sightings struct {
	seen    []string
	focused int
}

func sightOf(w *World, id NodeID) string {
	return fmt.Sprintf("%v/%d %p", id, w.Incarnation(id), w.Node(id))
}

func (s *sightings) look(w *World, id NodeID) {
	if id.IsServer() {
		s.seen = append(s.seen, sightOf(w, id))
	}
}

func (s *sightings) focus(w *World, id NodeID) func() {
	if s.focused++; !id.IsServer() {
		return nil
	}
	sight := sightOf(w, id)
	return func() { s.seen = append(s.seen, sight) }
}

func threeNaps(p *Proc) {
	for range 3 {
		p.Sleep(1)
	}
}

// A prepared look is never about a node that is gone, even if an earlier observer of the event crashes it.
func TestFocusSeesWhatAnObserverSees(t *testing.T) {
	for name, form := range map[string]func(Focus) Invariant{
		"observer":         ObserveFocused,
		"panel":            func(f Focus) Invariant { return NewFocusedPanel(f, "rule").Invariants()[0] },
		"wrapped observer": func(f Focus) Invariant { return struct{ Invariant }{ObserveFocused(f)} },
		"wrapped panel":    func(f Focus) Invariant { return struct{ Invariant }{NewFocusedPanel(f, "rule").Invariants()[0]} },
	} {
		var got, want sightings
		nemesis := Observe(func(w *World, id NodeID) {
			if id.IsServer() && w.Now() == 2 {
				w.Crash(id, LoseAll)
			}
		})
		cfg := Config{Invariants: []Invariant{nemesis, form(got.focus), Observe(want.look)}}
		w := New(cfg)
		w.AddServer(Go(threeNaps))
		w.AddClient(Go(threeNaps))
		w.RunUntil(5)
		w.Restart(Server(1))
		w.AddServer(Go(threeNaps))
		w.RunUntil(10)
		equal(t, name+": looks prepared for four boots and a crash", got.focused, 5)
		for range 2 {
			w.Reset(cfg)
			w.AddServer(Go(threeNaps))
			w.RunUntil(1)
		}
		w.Close()
		equal(t, name+": with two more runs", got.focused, 7)
		equal(t, name, strings.Join(got.seen, "\n"), strings.Join(want.seen, "\n"))
	}
}

func TestFocusMayReportAndSkipTheMachine(t *testing.T) {
	var p *Panel
	p = NewFocusedPanel(func(*World, NodeID) func() {
		p.Report(0, &Violation{})
		return nil
	}, "rule")
	w := New(Config{Invariants: p.Invariants()})
	defer w.Close()
	w.AddServer(Go(threeNaps))
	w.RunUntil(0)
	equal(t, "violations", len(w.Violations()), 1)
}

func TestFocusNoticesABootWhoseCrashItWasNotShown(t *testing.T) {
	var s sightings
	inner := ObserveFocused(s.focus)
	w := New(Config{Invariants: []Invariant{Observe(func(w *World, id NodeID) {
		if w.Up(id) {
			inner.Check(w, id)
		}
	})}})
	defer w.Close()
	id := w.AddServer(Go(threeNaps))
	w.RunUntil(1)
	w.Crash(id, LoseAll)
	w.Restart(id)
	w.RunUntil(2)
	equal(t, "looks prepared", s.focused, 2)
}
