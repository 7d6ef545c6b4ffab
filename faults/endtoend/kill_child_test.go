package faults_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/simtest"
)

// parent is a native node without processes, which claims to have a child. The tests of sim/guest run real ones.
type parent struct{}

func (parent) Program() guests.Program                { return guests.Program{Name: "postgres", Native: true} }
func (parent) Step(*sim.Env, sim.NodeID, sim.Message) {}
func (parent) Children() int                          { return 1 }

func (parent) KillChild(k guests.Kill) {
	if title := "postgres: checkpointer"; strings.Contains(title, k.Title) {
		k.Done(title)
	}
}

func newParent() sim.Node { return parent{} }

// nativeWorld is mixedWorld with the native server n4.
func nativeWorld(t *testing.T, seed uint64) *sim.World {
	w := mixedWorld(t, seed)
	w.AddServer(guests.Mark(newParent))
	return w
}

func TestStoriesOfKillChild(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	w.AddServer(newParent)
	install(t, w, faults.Entry{At: 5 * ms, Fault: faults.KillChild{Target: faults.On(n(1)), Title: "checkpointer"}})
	w.RunUntil(10 * ms)
	wantStory(t, w, "kill_child")
}

func TestKillChildCountsOnlyWithAVictim(t *testing.T) {
	w := nativeWorld(t, 1)
	kill := func(id sim.NodeID, title string) faults.Entry {
		return faults.Entry{At: 5 * ms, Fault: faults.KillChild{Target: faults.On(id), Title: title}}
	}
	in := install(t, w, kill(n(4), ""), kill(n(4), "walwriter"), kill(n(1), ""))
	w.RunUntil(10 * ms)
	want := []faults.Tally{{Kind: "kill_child", Planned: 3, Struck: 1, NoEffect: 1}}
	if got := in.Tally(faults.Model{}, func(sim.Time) bool { return false }); !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestKillChildIsGeneratedOnlyForNativeServers(t *testing.T) {
	testlevel.Costly(t)
	standard, protected := simtest.Standard().Faults, simtest.Standard().Faults
	protected.Protected = []sim.NodeID{n(4)}
	kills := func(m faults.Model, seed uint64) []faults.Entry {
		return slices.DeleteFunc(faultPhase(t, m, nativeWorld(t, seed)).Resolved(), func(e faults.Entry) bool { return e.Fault.Kind() != "kill_child" })
	}
	var all []faults.Entry
	for seed := range uint64(40) {
		all = append(all, kills(standard, seed)...)
		if got := append(kills(protected, seed), kills(simtest.Standard().Without("crash").Faults, seed)...); len(got) > 0 {
			t.Errorf("seed %d has %v, although n4 must not crash", seed, got)
		}
		with, without := faultPhase(t, standard, mixedWorld(t, seed)), faultPhase(t, simtest.Standard().Without("kill_child").Faults, mixedWorld(t, seed))
		if !reflect.DeepEqual(with.Resolved(), without.Resolved()) {
			t.Errorf("seed %d: the kind changes the faults of a world without native nodes", seed)
		}
	}
	if len(all) == 0 || slices.ContainsFunc(all, func(e faults.Entry) bool { return aimOf(e) != "n4" }) {
		t.Errorf("got %v, want kills on n4", all)
	}
}
