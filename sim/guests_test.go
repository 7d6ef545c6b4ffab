package sim_test

import (
	"reflect"
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
)

type fakeGuest string

func (fakeGuest) Step(*sim.Env, sim.NodeID, sim.Message) {}
func (g fakeGuest) Program() guests.Program              { return guests.Program{Name: string(g)} }

func TestGuestsAreKnownBeforeTheyBoot(t *testing.T) {
	guest := func(name string) func() sim.Node { return guests.Mark(func() sim.Node { return fakeGuest(name) }) }
	w := sim.New(sim.Config{})
	defer w.Close()
	w.AddServer(func() sim.Node {
		t.Error("a build function of the user was called before its node booted")
		return nil
	})
	w.AddBuild(w.AddServer(guest("old")), "new", guest("new"))
	w.AddClient(guest("client"))
	want := []*guests.Machine{
		{ID: uint32(sim.Server(2)), Programs: []guests.Program{{Name: "old"}, {Name: "new"}}},
		{ID: uint32(sim.Client(1)), Programs: []guests.Program{{Name: "client"}}},
	}
	if got := w.Internals().Guests(); !reflect.DeepEqual(got, want) {
		t.Errorf("the guests are %v, want %v", got, want)
	}
	if w.Reset(sim.Config{}); len(w.Internals().Guests()) > 0 {
		t.Error("a world has guests after Reset")
	}
}
