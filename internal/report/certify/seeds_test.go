package certify_test

import (
	"cmp"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// hiding runs the plans that list their faults on a correct store, and those of seeds on another.
func hiding(seeded store) reduce.Subject {
	return reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		if p.Faults == nil {
			return seeded.subject().Run(p, o)
		}
		return store{jitter: seeded.jitter}.subject().Run(p, o)
	}}
}

func TestSeedsDecideWhatPerturbedPlansCannot(t *testing.T) {
	bug := store{draw: "y", odds: 30, jitter: time.Millisecond}
	plan := recorded(t, bug, faults.Plan{})
	plan.Expect.Seeds = &faults.Seeds{}
	plan.Expect.Seeds = certify.MeasureSeeds(bug.subject(), plan, "check", certify.Options{})
	if s := plan.Expect.Seeds; len(s.Failed) == 0 || certify.EnoughSeeds(s) == 0 {
		t.Fatalf("got %+v, want enough seeds that fail", s)
	}

	plan.Expect.Near, plan.Expect.Futures = faults.Near{}, faults.Futures{}
	if got := verdict(t, store{jitter: bug.jitter}, plan); got.Verdict != certify.Fixed {
		t.Errorf("a fix, with seeds as the only baseline: got %+v and %+v", got, got.Seeds)
	}

	plan.Expect.Near = faults.Near{Broken: 50, Of: 100, Distinct: true}
	renamed := store{draw: "z", odds: bug.odds, jitter: bug.jitter}
	for name, seeded := range map[string]store{"the same seeds fail": bug, "other seeds fail": renamed} {
		got, err := certify.Check(hiding(seeded), plan, "check", certify.Options{})
		if err != nil || got.Verdict != certify.Moved || got.Seeds.Fails == 0 {
			t.Errorf("%s, while all perturbed plans pass: got %+v, %v; want a seed that fails", name, got, err)
		}
	}
}

func TestOnlySeedsOfTheRecipeAreEvidence(t *testing.T) {
	const failed, every = 3, 10
	bug := store{draw: "y", odds: 30, jitter: time.Millisecond}
	withRecipe := func(s store, name string) reduce.Subject {
		return reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
			if p.Faults == nil && p.Seed%every != failed {
				t.Errorf("seed %d has another recipe", p.Seed)
			}
			r, err := s.subject().Run(p, o)
			if err == nil {
				r.Coverage = &run.Coverage{Recipes: []run.Counted{{Text: name}}}
			}
			return r, err
		}}
	}
	plan := recorded(t, bug, faults.Plan{})
	plan.Expect.Near, plan.Expect.Futures = faults.Near{}, faults.Futures{}
	plan.Expect.Seeds = &faults.Seeds{Failed: []uint64{failed}, Recipe: "resets", Every: every}
	plan.Expect.Seeds = certify.MeasureSeeds(withRecipe(bug, "resets"), plan, "check", certify.Options{})
	plan.Scenario = "store"
	text, err := planfile.Encode(plan)
	if err != nil {
		t.Fatal(err)
	}
	if plan, err = planfile.Decode("plan", text); err != nil {
		t.Fatal(err)
	}
	for recipe, want := range map[string]certify.Verdict{"resets": certify.Fixed, "pauses": certify.Moved} {
		got, err := certify.Check(withRecipe(store{jitter: bug.jitter}, recipe), plan, "check", certify.Options{})
		if err != nil || got.Verdict != want {
			t.Errorf("a fix, after which those seeds have %s: got %+v, %v; want %s", recipe, got, err, want)
		}
	}
}

func TestTheFirstEstimateIncludesTheSeeds(t *testing.T) {
	bug := store{draw: "y", odds: 30, jitter: time.Millisecond}
	plan := recorded(t, bug, faults.Plan{})
	plan.Expect.Near = faults.Near{Broken: 10, Of: 20, Distinct: true}
	plan.Expect.Seeds = &faults.Seeds{Failed: []uint64{88}}
	announced, made := 0, 0
	_, err := certify.Check(store{jitter: bug.jitter}.subject(), plan, "check", certify.Options{Ran: func(n, of int) {
		announced, made = cmp.Or(announced, of), n
	}})
	if err != nil || made < 1000 || made > announced*5/4 || announced > made*5/4 {
		t.Errorf("got %d runs after an estimate of %d, and the error %v; want over 1,000, and about as many as estimated", made, announced, err)
	}
}
