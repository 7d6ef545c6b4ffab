package main

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/scenarios"
)

// set is a plan with some parameters, NAME=VALUE.
func set(seed uint64, params ...string) faults.Plan {
	plan := faults.Plan{Version: faults.Version, Seed: seed}
	for _, p := range params {
		name, value, _ := strings.Cut(p, "=")
		plan.Params = append(plan.Params, faults.Param{Name: name, Value: value})
	}
	return plan
}

// A leader lasts while some links are down, unless servers campaign without asking.
func TestLastingLeader(t *testing.T) {
	if found := violated(t, set(1, "ring=true")); len(found) > 0 {
		t.Errorf("violated: %v", found)
	}
	if found := violated(t, set(1, "ring=true", "prevote=false", "checkquorum=false")); !slices.Contains(found, lastingLeader) {
		t.Errorf("violated without PreVote and CheckQuorum: %v, want %s", found, lastingLeader)
	}
}

// Lease reads are current while clocks are as wrong as leases allow for.
func TestLeasesAllowForDrift(t *testing.T) {
	for seed := range uint64(5) {
		if found := violated(t, set(seed, "reads=lease", "drift=500000")); len(found) > 0 {
			t.Errorf("seed %d violates %v", seed, found)
		}
	}
}

func TestParametersThatExcludeEachOther(t *testing.T) {
	for _, params := range [][]string{
		{"drift=1000"},
		{"drift=1000", "reads=lease", "ring=true"},
		{"ring=true", "nodes=3"},
		{"resize=single", "spares=2"},
		{"resize=joint", "nodes=1"},
	} {
		if _, _, err := etcdRaft().System(set(1, params...).Params); err == nil {
			t.Errorf("%v is accepted", params)
		}
	}
}

// Hunts draw the library's options, but a known violation only if it is asked for.
func TestHuntsDrawOptions(t *testing.T) {
	s, async := etcdRaft(), 0
	for seed := range uint64(100) {
		v, err := s.Shape(seed, nil)
		if err != nil || len(known(v)) > 0 {
			t.Fatalf("seed %d draws %v, %v", seed, v, err)
		}
		if v.Bool("async") && changesMembers(v) {
			async++
		}
		if v, _ = s.Shape(seed, []scenarios.Value{{Name: "async", Text: "true"}}); v.Bool("votefirst") {
			t.Errorf("seed %d: with async=true, the hunt draws the workaround", seed)
		}
	}
	if async == 0 {
		t.Error("no seed has asynchronous writes and membership changes")
	}
}
