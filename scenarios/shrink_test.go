package scenarios

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// larger are the scenarios whose failures keep more than six faults, eight operations or 500 records,
// with the most that they may have, and why.
var larger = map[string]shrink.Size{
	"raft-partial-partition": {Faults: 1, Operations: 0, Records: 900},  // the violation is a sixth election
	"kv-lww":                 {Faults: 0, Operations: 2, Records: 700},  // replicas compare digests for ten seconds before the last reads
	"kv-tombstone":           {Faults: 1, Operations: 3, Records: 4200}, // likewise, and the last reads are of 40 keys
	"es-saga-naive":          {Faults: 5, Operations: 45, Records: 600}, // an order is many operations, and those of others cannot be left out
}

// broken are the scenarios that declare a violation.
func broken() []*Scenario {
	return slices.DeleteFunc(All(), func(s *Scenario) bool {
		if s.Cases != nil {
			return true
		}
		values, err := s.Resolve(nil)
		return err != nil || !expectsViolation(s.Declare(values))
	})
}

const searchedSeeds = 60

// firstFailing is the first of 60 seeds from base on whose run breaks a promise; nil: none does.
func firstFailing(t *testing.T, s *Scenario, base uint64) *Run {
	for seed := base; seed < base+searchedSeeds; seed++ {
		r, err := s.Run(faults.Plan{Version: faults.Version, Seed: seed}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if reduce.Broken(r.Result, nil) != "" {
			return r
		}
	}
	return nil
}

var shrinkings sync.Map

// shrunkRun is a small run that fails as a larger one did.
type shrunkRun struct {
	*Run
	Search shrink.Found
}

// shrinkOnce shrinks a run of firstFailing. Tests that ask for the same share the result.
func shrinkOnce(s *Scenario, failing *Run, property string, keepClients bool) (*shrunkRun, error) {
	key := [...]any{s.Name, failing.Plan.Seed, property, keepClients}
	once, _ := shrinkings.LoadOrStore(key, sync.OnceValues(func() (*shrunkRun, error) {
		f, err := analysis.Run(s.Subject(), failing.Result, analysis.Options{Property: property, Search: reduce.Options{KeepClients: keepClients}, Shrink: analysis.FewFaults})
		if err != nil {
			return nil, err
		}
		small, err := s.Run(f.Search.Plan, Options{})
		return &shrunkRun{small, f.Search}, err
	}))
	return once.(func() (*shrunkRun, error))()
}

// The earliest violation of every broken scenario is shrunk to what a person can take in at a glance, from
// whatever seed, except those that are listed.
func TestSweepShrinking(t *testing.T) {
	for _, s := range testlevel.Cases(t, 3, broken()) {
		for i := range testlevel.Pick(t, 1, 1, 5) {
			base := 1 + uint64(i)*1_000_000
			failing := firstFailing(t, s, base)
			if failing == nil {
				t.Errorf("%s from %d: no violation", s.Name, base)
				continue
			}
			findings := failing.Result.Findings
			property := findings[slices.IndexFunc(findings, func(f run.Finding) bool { return f.Verdict.Broken() })].Property
			small, err := shrinkOnce(s, failing, property, false)
			if err != nil {
				t.Errorf("%s, seed %d: %v", s.Name, failing.Report.Seed, err)
				continue
			}
			size := small.Search.Size()
			line := fmt.Sprintf("%s, seed %d: %s: %v, of %v, in %d runs", s.Name, failing.Report.Seed, property, size, small.Search.Before, small.Search.Runs)
			t.Log(line)
			most, listed := larger[s.Name]
			fits := size.Faults <= most.Faults && size.Operations <= most.Operations && size.Records <= most.Records
			if !small.Search.Small() && !(listed && fits) {
				t.Errorf("%s: larger than it should be", line)
			}
			if reduce.Broken(small.Result, small.Result.Recorded().Expect) == "" || failing.Result.OutsideModel == nil && small.Result.OutsideModel != nil {
				t.Errorf("%s: the small run violates nothing, or lies outside the fault model", line)
			}
		}
	}
}

// This failure first shrinks to a long run without faults, for which the search lowers its budget. It then finds a
// shorter one with five faults, and needs the budget back.
func TestSweepShrinkingResumesAfterARunWithoutFaults(t *testing.T) {
	sweep.Only(t)
	s := named("raft-joint-naive")
	small, err := shrinkOnce(s, firstFailing(t, s, 1_000_018), "raft.leader-completeness", false)
	if err != nil {
		t.Fatal(err)
	}
	if !small.Search.Small() {
		t.Errorf("shrunk only to %v", small.Search.Size())
	}
}

// expectsViolation reports whether a property is violated in all runs or in some.
func expectsViolation(d Declaration) bool {
	return slices.ContainsFunc(d.Properties, func(p Declared) bool { return p.Promise == AlwaysFails || p.Promise == SometimesFails })
}
