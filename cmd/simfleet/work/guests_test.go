package work

import (
	"errors"
	"testing"
	"time"

	"distsim/internal/guests"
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

func TestHuntNeedsTheSameGuests(t *testing.T) {
	guests.Linked = true // before the parallel tests go on
	defer func() { guests.Linked = false }()
	record := NewHunt(&scenarios.Hunt{Scenario: withGuest("a"), From: 1, To: 10}, "b")
	for digest, want := range map[string]error{"a": nil, "b": ErrOtherGuests} {
		if _, err := record.Open([]*scenarios.Scenario{withGuest(digest)}); !errors.Is(err, want) {
			t.Errorf("with the guest %s: got %v, want %v", digest, err, want)
		}
	}
}
