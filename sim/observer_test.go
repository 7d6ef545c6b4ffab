package sim_test

import (
	"fmt"
	"slices"
	"testing"

	"distsim/sim"
)

// logbook is an Observer that writes down what it is told.
type logbook struct {
	records uint64
	skip    sim.Message
	lines   []string
}

func (l *logbook) Record(uint64, *sim.Core) { l.records++ }

func (l *logbook) BeginStep(_ uint64, _ sim.Node, m sim.Message) bool {
	l.lines = append(l.lines, fmt.Sprintf("begin %v", m))
	return m != l.skip
}

func (l *logbook) Send(to sim.NodeID, m sim.Message, held bool) {
	l.lines = append(l.lines, fmt.Sprintf("send %v to %v, held %t", m, to, held))
}

func (l *logbook) EndStep(completed bool) {
	l.lines = append(l.lines, fmt.Sprintf("end %t", completed))
}

// relay sends itself a message, then another after a sync, and stops at that.
type relay struct{}

func (relay) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m {
	case sim.Boot{}:
		env.Send(env.ID(), "a")
	case "a":
		env.File("log").Append([]byte{1})
		env.File("log").Sync()
		env.Send(env.ID(), "b")
	case "b":
		env.Fatal("done")
	}
}

func runRelay(o sim.Observer) *sim.World {
	w := sim.New(sim.Config{Observer: o})
	w.AddServer(func() sim.Node { return relay{} })
	w.RunUntil(1e9)
	return w
}

func TestObserverSeesEachStepAndChangesNothing(t *testing.T) {
	l := &logbook{}
	w := runRelay(l)
	want := []string{"begin {}", "send a to n1, held false", "end true", "begin a", "send b to n1, held true", "end true", "begin b", "end false"}
	if !slices.Equal(l.lines, want) {
		t.Errorf("got %q, want %q", l.lines, want)
	}
	if l.records != w.Trace().Len {
		t.Errorf("saw %d of %d records", l.records, w.Trace().Len)
	}
	if plain := runRelay(nil); plain.Hash() != w.Hash() {
		t.Error("the observer changed the trace hash")
	}
}

func TestObserverSkipsAStep(t *testing.T) {
	l := &logbook{skip: "a"}
	runRelay(l)
	if want := []string{"begin {}", "send a to n1, held false", "end true", "begin a"}; !slices.Equal(l.lines, want) {
		t.Errorf("got %q, want %q", l.lines, want)
	}
}
