package engine

import (
	"slices"
	"testing"

	"distsim/checker"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
)

// A run whose declared violation came, and which a checker out of budget could not judge
// otherwise, is undecided, alone and in a hunt; a plan outside the model is not.
func TestDeclaredAndUndecided(t *testing.T) {
	properties := []run.Property{
		{Name: "in-doubt-bounded", Promise: run.Always, Verdict: checker.Violated},
		{Name: "strictly-serializable", Promise: run.Holds, Verdict: checker.Unknown},
	}
	_, decided := run.AsDeclared(properties)
	r := &Report{Verdict: "violated"}
	for i := range properties {
		r.Properties = append(r.Properties, propertyReport(&properties[i]))
	}
	if decided || r.Exit() != 3 {
		t.Errorf("decided %t, exit %d, want undecided and 3", decided, r.Exit())
	}
	h := &HuntReport{}
	h.enter(outcome{seed: 7, report: r, tally: hunt.Tally{Ran: 1}})
	if h.Declared != 1 || h.Undecided != 1 || h.Doubtful == nil || *h.Doubtful != 7 || h.Exit() != 3 {
		t.Errorf("hunt: %d declared, %d undecided, exit %d", h.Declared, h.Undecided, h.Exit())
	}
	r.OutsideOf = "the fault model has no crash"
	if r.Exit() != 1 {
		t.Errorf("outside the model: exit %d, want 1: it is violated", r.Exit())
	}
}

// The case that is kept is the first that tells most: of something that should hold,
// else of what is broken only sometimes, else of what always is.
func TestFirstBroken(t *testing.T) {
	of := func(name string, p Promise) CasesOf { return CasesOf{Property: name, declared: p} }
	for _, c := range []struct {
		families []FamilyCases
		want     string
	}{
		{[]FamilyCases{{Properties: []CasesOf{of("a", AlwaysFails), of("b", SometimesFails), of("c", Open)}}}, "b"},
		{[]FamilyCases{{Properties: []CasesOf{of("a", AlwaysFails), of("b", SometimesFails)}}, {Properties: []CasesOf{of("c", Holds), of("d", Holds)}}}, "c"},
		{[]FamilyCases{{}, {Properties: []CasesOf{of("a", AlwaysFails), of("b", AlwaysFails)}}}, "a"},
	} {
		if got := (&CasesReport{Families: c.families}).FirstBroken(); got == nil || got.Property != c.want {
			t.Errorf("got %+v, want %s", got, c.want)
		}
	}
	if got := (&CasesReport{Families: []FamilyCases{{}}}).FirstBroken(); got != nil {
		t.Errorf("nothing is broken, and the first is %+v", got)
	}
}

func TestAHuntToleratesAFewRunsThatAreOutOfBudget(t *testing.T) {
	s := spoiled(func(*sim.Proc) {})
	s.Declare = func(Values) Declaration { return Declaration{AllowNoSuccess: true} }
	s.Judge = func(_ Values, w *sim.World) ([]checker.Result, error) {
		r := checker.Result{Property: "hard", Verdict: checker.Holds}
		if w.Seed() == 7 {
			r.Verdict = checker.Unknown
		}
		return []checker.Result{r.WithRetry(func(checker.Budget) checker.Result { return r })}, nil
	}
	for seeds, want := range map[uint64]int{19: 3, 20: 0} {
		rep := huntSeeds(t, Hunt{Scenario: s, From: 1, To: seeds})
		if rep.Exit() != want || rep.Undecided != 1 || !slices.Equal(rep.OutOfBudgetSeeds, []uint64{7}) {
			t.Errorf("%d seeds: exit %d with %v undecided, want %d with seed 7", seeds, rep.Exit(), rep.OutOfBudgetSeeds, want)
		}
	}
}
