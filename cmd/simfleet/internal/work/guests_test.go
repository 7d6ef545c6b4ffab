package work

import (
	"errors"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
)

// standIn is a guest without a process, by the digest of its executable.
type standIn string

func (g standIn) Program() guests.Program              { return guests.Program{Digest: string(g)} }
func (standIn) Step(*sim.Env, sim.NodeID, sim.Message) {}

func withGuest(digest string) *scenarios.Scenario {
	return &scenarios.Scenario{Name: "s",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build:   func(b *scenarios.Build) { b.World.AddServer(guests.Mark(func() sim.Node { return standIn(digest) })) }}
}

// The parameters of a run decide which guests it has, so the runs of one hunt can have different builds.
func TestHuntDrawsGuests(t *testing.T) {
	s := withGuest("a")
	s.Params = []scenarios.Param{{Name: "servers", Default: "1", Min: 1, Max: 2, Draw: []string{"1", "2"}}}
	addServer := s.Build
	s.Build = func(b *scenarios.Build) {
		for range b.Values.Int("servers") {
			addServer(b)
		}
	}
	if r, err := (&engine.Hunt{Scenario: s, From: 1, To: 30, Workers: 1, Drawn: true}).Run(t.Context()); err != nil || r.Ran != 30 {
		t.Errorf("got %+v, %v; want 30 runs", r, err)
	}
}

func TestHuntNeedsTheSameGuests(t *testing.T) {
	guests.Linked = true // before the parallel tests go on
	defer func() { guests.Linked = false }()
	record := NewHunt(&engine.Hunt{Scenario: withGuest("a"), From: 1, To: 10}, "b")
	for digest, want := range map[string]error{"a": nil, "b": ErrOtherGuests} {
		if _, err := record.Open([]*scenarios.Scenario{withGuest(digest)}, nil); !errors.Is(err, want) {
			t.Errorf("with the guest %s: got %v, want %v", digest, err, want)
		}
	}
}
