package scenarios

import (
	"runtime"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
)

// allocated runs work, and returns the allocations and bytes for each of its units. Unlike times, these do not depend
// on what else the machine does.
func allocated(work func() (units uint64)) (count, bytes float64) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	units := float64(work())
	runtime.ReadMemStats(&after)
	return float64(after.Mallocs-before.Mallocs) / units, float64(after.TotalAlloc-before.TotalAlloc) / units
}

// The limits are a fifth above what was measured. Raise one only in a commit of its own that gives the reason.
func TestAllocationsOfHuntsAndEnumerations(t *testing.T) {
	testlevel.Costly(t)
	hunt := func(name string) func() uint64 {
		return func() uint64 {
			const seeds = 200
			h := engine.Hunt{Scenario: named(name), From: 1, To: seeds, Workers: 1}
			r, err := h.Run(t.Context())
			if err != nil || r.Ran != seeds {
				t.Fatalf("%+v, %v", r, err)
			}
			return r.Events
		}
	}
	cases := func(protocol string) func() uint64 {
		return func() uint64 {
			s := named("twopc-exhaustive")
			for i := range s.Cases.Of {
				s.Cases.Of[i].Bounds.Limit = 1000
			}
			r, err := s.Explore(t.Context(), []Value{{Name: "protocol", Text: protocol}, {Name: "participants", Text: "2"}}, 1, 1, nil)
			if err != nil {
				t.Fatal(err)
			}
			return uint64(r.Families[0].Cases)
		}
	}
	for _, limit := range []struct {
		unit         string
		work         func() uint64
		count, bytes float64
	}{
		{"an event of raft", hunt("raft"), 1.5, 250},
		{"an event of lock", hunt("lock"), 1.5, 165},
		{"an event of twopc", hunt("twopc"), 2.5, 375},
		{"a case of twopc-exhaustive, alone", cases("alone"), 575, 65_000},
		{"a case of twopc-exhaustive, backup", cases("backup"), 755, 70_000},
	} {
		if count, bytes := allocated(limit.work); count > limit.count || bytes > limit.bytes {
			t.Errorf("%s makes %.2f allocations of %.0f bytes in all, want at most %v and %v", limit.unit, count, bytes, limit.count, limit.bytes)
		}
	}
}
