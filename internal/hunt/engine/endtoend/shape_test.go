package engine_test

import (
	"slices"
	"strings"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// A shape is a function of the seed and of what is given, and each parameter draws by itself.
func TestShapes(t *testing.T) {
	s := named("raft")
	seen := map[string]bool{}
	for seed := range uint64(200) {
		v, err := s.Shape(seed, nil)
		if err != nil {
			t.Fatal(err)
		}
		again, _ := s.Shape(seed, nil)
		if !slices.Equal(v, again) {
			t.Fatalf("seed %d has the shapes %v and %v", seed, v, again)
		}
		fixed, _ := s.Shape(seed, []engine.Value{{Name: "nodes", Text: "9"}})
		for i := range v {
			if v[i].Name != "nodes" && v[i] != fixed[i] {
				t.Errorf("seed %d: with nodes=9, %v becomes %v", seed, v[i], fixed[i])
			}
			seen[v[i].Name+"="+v[i].Text] = true
		}
		if fixed.Int("nodes") != 9 {
			t.Errorf("seed %d: nodes=9 is given, and there are %d", seed, fixed.Int("nodes"))
		}
	}
	for _, want := range []string{"nodes=1", "nodes=4", "nodes=7", "batch=1", "reads=index", "prevote=true", "checkquorum=true", "ops=200"} {
		if !seen[want] {
			t.Errorf("no seed has %s", want)
		}
	}
	if seen["reads=local"] {
		t.Error("a hunt reads from memory, about which nothing is declared")
	}
}

// A hunt tests the claim of the given parameters: it neither weakens nor strengthens it.
func TestShapesKeepTheDeclaredProperties(t *testing.T) {
	s := named("raft-lease")
	for seed := range uint64(100) {
		if v, _ := s.Shape(seed, nil); v.Int("ppm") > v.Int("bound") {
			t.Errorf("seed %d draws more drift than leases allow for: %v", seed, v)
		}
		if v, _ := s.Shape(seed, []engine.Value{{Name: "ppm", Text: "500000"}}); v.Int("ppm") <= v.Int("bound") {
			t.Errorf("seed %d: ppm=500000 exceeds the default bound, but not the drawn one: %v", seed, v)
		}
	}
}

// Every value that hunts draw is one that the parameter takes.
func TestDrawnValuesAreValid(t *testing.T) {
	for _, s := range scenarios.All() {
		for _, p := range s.Params {
			for _, text := range p.Draw {
				alone := engine.Scenario{Name: s.Name, Params: []engine.Param{p}}
				if _, err := alone.Resolve([]engine.Value{{Name: p.Name, Text: text}}); err != nil {
					t.Errorf("%s draws %s=%s: %v", s.Name, p.Name, text, err)
				}
			}
			if len(p.Draw) > 0 && !slices.Contains(p.Draw, p.Default) {
				t.Errorf("%s never draws the default of %s, %s", s.Name, p.Name, p.Default)
			}
		}
	}
}

// A drawn hunt finds in a seed what its plan and its command repeat, and other hunts keep the
// defaults.
func TestDrawnHunt(t *testing.T) {
	s := alarmed(named("raft"))
	for _, drawn := range []bool{true, false} {
		h := engine.Hunt{Scenario: s, Params: []engine.Value{{Name: "ops", Text: "50"}}, From: 3, To: 3, Workers: 1, Drawn: drawn}
		found := mustHunt(t, h).Failures[0]
		usual, _ := s.Resolve(h.Params)
		if slices.Equal(found.Report.Params, usual) == drawn {
			t.Errorf("drawn is %t, and seed 3 has %v", drawn, found.Report.Params)
		}
		if again := mustRun(t, s, found.Plan, engine.Options{}); again.Report.TraceHash != found.Report.TraceHash {
			t.Errorf("drawn is %t: the plan of seed 3 makes another run", drawn)
		}
		want := "replay raft --seed 3 --shape default --set ops=50"
		if drawn {
			want = "replay raft --seed 3 --set ops=50"
		}
		if got := strings.Join(found.Replay, " "); got != want {
			t.Errorf("it is repeated by %q, want %q", got, want)
		}
	}
}
