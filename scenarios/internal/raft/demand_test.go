package raft

import (
	"context"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// A hunt that never had what the scenario demands is inconclusive, unless it was too short to tell.
func TestHuntsAreDemanding(t *testing.T) {
	s := livelockRandomized()
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Demand = []run.Demand{{Strikes: "crash", Runs: 3}}
		return d
	}
	for to, want := range map[uint64]int{2: 0, 3: 3} {
		r, err := (&engine.Hunt{Scenario: s, From: 1, To: to}).Run(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		if r.Exit() != want || len(r.Coverage.Missing())+len(r.Coverage.Open()) != 1 {
			t.Errorf("%d runs without a crash: exit %d, want %d (%v)", to, r.Exit(), want, r.Coverage.Demands)
		}
	}
}
