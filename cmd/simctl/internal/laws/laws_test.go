//go:build linux

package laws

import (
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/internal/analysis"
	"distsim/internal/cause"
	"distsim/internal/hunt"
	"distsim/internal/testlevel"
	"distsim/sim/run"
	"distsim/sim/run/causes"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
	"distsim/sim/simtest/sweep"
)

// findsWithin is the number of seeds in which each bug must show: two rounds of the themes.
const findsWithin = 24

func mustRun(t *testing.T, test hunt.Test, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := test.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func seeded(seed int) faults.Plan {
	return faults.Plan{Version: faults.Version, Scenario: "laws", Seed: uint64(seed)}
}

func causesOf(r *run.Result) (names []string) {
	for _, c := range cause.Of(r, nil) {
		names = append(names, c.Narrow)
	}
	return names
}

// A correct program never fails, and the summary of its test names each kind of fault that has not struck.
func TestSweepCorrectServicesPass(t *testing.T) {
	for _, s := range testlevel.Cases(t, 1, corpus()) {
		t.Run(s.name, func(t *testing.T) {
			test, all := s.open(t), hunt.Sweep{Totals: &hunt.Totals{}}
			from, to := sweep.Few(t, 2, 200, 5)
			for seed := from; seed <= to; seed++ {
				r := mustRun(t, test, seeded(seed))
				if len(r.Findings) > 0 {
					t.Errorf("seed %d: %v", seed, &r.Findings[0])
				}
				all.Ran++
				all.Coverage.Add(r.Coverage)
				all.Totals.Add(hunt.TotalsOf(r))
			}
			test.Summarize(&all)
			untested := strings.FieldsFunc(strings.Join(all.Totals.NotTested, " "), func(r rune) bool { return r == ' ' || r == ',' })
			for _, kind := range all.Coverage.Faults {
				if kind.Struck == 0 && !slices.Contains(untested, string(kind.Kind)) {
					t.Errorf("no %s has struck, and the summary does not say so: %q", kind.Kind, all.Totals.Summary)
				}
			}
		})
	}
}

// Each bug is found. Its plan replays, shrinks to the same cause, and passes without the bug.
func TestSweepBugsAreFound(t *testing.T) {
	for _, s := range testlevel.Cases(t, 1, corpus()) {
		for _, b := range testlevel.Cases(t, 1, s.bugs) {
			t.Run(s.name+"/"+b.name, func(t *testing.T) {
				buggy, correct := s.open(t, b.name), s.open(t)
				for _, failed := range find(t, buggy, b.cause, testlevel.Pick(t, 1, 1, 5)) {
					replays(t, buggy, failed)
					shrinks(t, buggy, correct, failed, b.cause)
				}
			})
		}
	}
}

// A known cause hides no other bug, although every seed has it.
func TestSweepNoBugHidesAnother(t *testing.T) {
	sweep.Only(t)
	for _, s := range corpus() {
		for _, b := range s.bugs {
			if s.mask == nil {
				break
			}
			t.Run(s.name+"/"+b.name, func(t *testing.T) {
				both := s.open(t, s.mask.name, b.name)
				if got := causesOf(mustRun(t, both, withoutFaults())); !slices.Equal(got, []string{s.mask.cause}) {
					t.Fatalf("without faults the causes are %q, want only %q", got, s.mask.cause)
				}
				failed := find(t, both, b.cause, 1)[0]
				known := hunt.Known{{Entry: cause.Entry{Name: s.mask.cause}}}
				if !slices.ContainsFunc(cause.Of(failed, nil), func(c cause.Cause) bool { return known.Find(c.Names) == nil }) {
					t.Errorf("%q accepts all of %q", s.mask.cause, causesOf(failed))
				}
				shrinks(t, both, s.open(t), failed, b.cause)
			})
		}
	}
}

// find returns up to so many runs that have a cause, of which the first must come early.
func find(t *testing.T, test hunt.Test, name string, most int) (found []*run.Result) {
	t.Helper()
	var others []string
	for seed := 1; seed <= findsWithin*most && len(found) < most && (seed <= findsWithin || found != nil); seed++ {
		r := mustRun(t, test, seeded(seed))
		if names := causesOf(r); slices.Contains(names, name) {
			t.Logf("seed %d fails", seed)
			found = append(found, r)
		} else {
			others = append(others, names...)
		}
	}
	if found == nil {
		t.Fatalf("no seed up to %d has the cause %q; they have %q", findsWithin, name, others)
	}
	return found
}

// saved is a plan as it comes back from its file.
func saved(t *testing.T, plan faults.Plan) faults.Plan {
	t.Helper()
	text, err := planfile.Encode(plan)
	if err == nil {
		plan, err = planfile.Decode("plan.yaml", text)
	}
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// replays requires the saved plan of a failed run to be the same run, and a replay to notice another cause.
func replays(t *testing.T, test hunt.Test, failed *run.Result) {
	t.Helper()
	plan := saved(t, cause.Recorded(failed))
	again := mustRun(t, test, plan)
	if differences, compared := cause.Differences(again, plan.Expect); len(differences) > 0 || !compared || !slices.Equal(plan.Expect.Causes, causesOf(failed)) {
		t.Errorf("seed %d: its plan has the causes %q and the differences %v; hashes compared: %t", plan.Seed, plan.Expect.Causes, differences, compared)
	}
	plan.Expect.Causes[0] += " of another sort"
	if differences, _ := cause.Differences(again, plan.Expect); len(differences) == 0 {
		t.Errorf("seed %d: a replay takes %q for %q", plan.Seed, causesOf(again), plan.Expect.Causes)
	}
}

// shrinks requires the shrunk plan to have the same cause, to be inside the model, and to pass on the corrected program.
func shrinks(t *testing.T, buggy, correct hunt.Test, failed *run.Result, name string) {
	t.Helper()
	never := func() bool { return false }
	search := reduce.Options{Budget: testlevel.Pick[uint64](t, 500_000, 1_500_000, 10_000_000), Width: 1, Stop: never}
	small, err := analysis.Run(reduce.Subject{Run: buggy.Run}, failed, analysis.Options{
		Options: triage.Options{Property: cause.Lead(failed, name).Findings[0].Property, Search: search},
		Cause:   name, Stop: never,
		AroundSearch:  func(shrink analysis.Search) (*triage.Failure, error) { return shrink(search) },
		AroundRanking: func(*triage.Failure, analysis.Rank) *causes.Unusual { return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	plan := saved(t, small.Plan)
	t.Logf("seed %d: from %d faults to %d, with the quotas %v", plan.Seed, len(failed.Plan.Faults), len(plan.Faults), plan.Quotas)
	r := mustRun(t, buggy, plan)
	if got := causesOf(r); len(got) == 0 || got[0] != name || r.OutsideModel != nil {
		t.Errorf("seed %d: the shrunk plan has the causes %q, want %q first; outside the model: %v", plan.Seed, got, name, r.OutsideModel)
	}
	if got := causesOf(mustRun(t, correct, plan)); len(got) > 0 {
		t.Errorf("seed %d: the corrected program fails the shrunk plan with %q", plan.Seed, got)
	}
}

// A limit of the simulator never makes a verdict silently.
func TestAHeadlineNamesTheTimeThatWasWaited(t *testing.T) {
	for want, test := range map[string]hunt.Test{
		"has no charge within 6": inGo(orders("3h"))(t),
		"has no charge\n":        inGo(orders("0s"))(t, "forgets"), // no timer is left, so more time would change nothing
	} {
		r, err := test.Run(withoutFaults(), run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Stories()[0].Headline + "\n"; !strings.Contains(got, want) {
			t.Errorf("got the headline %q, want %q", got, want)
		}
	}
}

func withoutFaults() faults.Plan {
	return faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{}}
}
