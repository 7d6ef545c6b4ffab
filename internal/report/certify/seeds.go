package certify

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// Seeds compares the runs that seeds generate, before and after a change. They do not depend on the saved run, so a
// change cannot make them pass by only hiding that.
type Seeds struct {
	Failed []uint64 `json:"failed"` // before the change; each runs again

	Before faults.Near `json:"before"`
	After  faults.Near `json:"after"`  // of other seeds, or of those that failed if one still does
	Enough int         `json:"enough"` // passes to be sure; 0: no number is

	Fails uint64 `json:"fails,omitempty"` // a seed that still does
}

// The records that seeds may take: for a baseline beside one that is enough, for the only baseline, and for a search without any.
const (
	glanceRecords   = 200_000
	baselineRecords = 1_500_000
	huntRecords     = 15_000_000
)

const (
	fewFailures = 3 // about ten times their seeds must then pass
	mostSeeds   = 3000
	guestSeeds  = 20        // for a baseline, and for a search
	freshSeeds  = 1_000_000 // the seeds after a change follow this one

	// With guests they follow this one, so that no short runs take the place of the recipes; see schedule.LastPlainSeed.
	freshGuestSeeds = 1000
)

// MeasureSeeds counts the failures among the first seeds, with the parameters of the plan's Expect.Seeds, and adds them to
// its list. Those of the list that pass are dropped. It returns nil for a plan without that field, and for a property that may be violated.
func MeasureSeeds(s reduce.Subject, p faults.Plan, property string, o Options) *faults.Seeds {
	if p.Expect == nil || p.Expect.Seeds == nil {
		return nil
	}
	if o.Stop != nil && o.Stop() {
		return p.Expect.Seeds
	}
	x, err := newSampler(s, p, property, o)
	if err != nil || run.Promised(x.result.Declared, property) != run.Holds {
		return nil
	}
	if _, fails := x.judge.Seen(x.result); !fails {
		return nil
	}
	x.baseline, x.judge = true, reduce.NewJudge(s, x.result, property) // another anomaly may be another bug
	out := &faults.Seeds{Params: p.Expect.Seeds.Params}
	known := p.Expect.Seeds.Failed
	if hasRecipe(p) { // the test has seen them fail, and runs of guests are costly
		*out = *p.Expect.Seeds
		out.Failed, known = slices.Clone(known), nil
	}
	note := func(failing faults.Plan) {
		if !slices.Contains(out.Failed, failing.Seed) {
			out.Failed = append(out.Failed, failing.Seed)
		}
	}
	x.count(sample{plan: func(i int) faults.Plan { return seeded(p, known[i]) }, runs: len(known), failed: note})
	if x.cutShort { // those that have not run again did not pass
		return p.Expect.Seeds
	}
	first := sample{plan: func(i int) faults.Plan { return nthSeed(p, uint64(1+i)) }, runs: mostSeeds, broken: fewFailures, records: baselineRecords, failed: note}
	switch sure := Enough(p.Expect.Near) > 0; {
	case x.result.Cost().Costly && sure:
		first.runs = 2 * fewFailures
	case x.result.Cost().Costly:
		first.runs = guestSeeds
	case sure && reduce.IsPlain(p): // a fix mostly leaves a part of a longer plan without effect
		first.records = glanceRecords
	}
	out.Near, _ = x.count(first)
	return out
}

// seeded is the plan that leaves everything to a seed.
func seeded(p faults.Plan, seed uint64) faults.Plan {
	return faults.Plan{Version: p.Version, Scenario: p.Scenario, Params: p.Expect.Seeds.Params, Seed: seed}
}

// nthSeed is the plan of one of the seeds that are counted, from 1. With a recipe, the first failure is not among them.
func nthSeed(p faults.Plan, n uint64) faults.Plan {
	if s := p.Expect.Seeds; hasRecipe(p) {
		n = s.Failed[0] + n*s.Every
	}
	return seeded(p, n)
}

// hasRecipe reports whether a plan counts only the seeds of one recipe, which fail far more often than others.
func hasRecipe(p faults.Plan) bool {
	return p.Expect != nil && p.Expect.Seeds != nil && p.Expect.Seeds.Every > 0 && len(p.Expect.Seeds.Failed) > 0
}

// follows reports whether a run has a recipe. A change of the test may have moved that to other seeds.
func follows(r *run.Result, recipe string) bool {
	return r.Coverage != nil && slices.ContainsFunc(r.Coverage.Recipes, func(c run.Counted) bool { return c.Text == recipe })
}

// withSeeds lets Check search further seeds for a plan with guests that records none.
func (s *sampler) withSeeds(p faults.Plan) faults.Plan {
	if !s.result.Cost().Costly || p.Expect == nil || p.Expect.Seeds != nil || run.Promised(s.result.Declared, s.property) != run.Holds {
		return p
	}
	p = p.Clone()
	p.Expect.Seeds = &faults.Seeds{}
	if s.subject.Sizes != nil {
		p.Expect.Seeds.Params = p.Params
	}
	return p
}

// EnoughSeeds is as [Enough], for what MeasureSeeds has counted. s may be nil.
func EnoughSeeds(s *faults.Seeds) int {
	const limit = 30_000
	if s == nil {
		return 0
	}
	return passesNeeded(s.Near, limit)
}

// searchedSeeds is twenty times as many as one failure has taken.
func searchedSeeds(s *faults.Seeds) int {
	const times = 20
	each := uint64(s.Of / max(s.Broken, 1))
	if s.Broken < fewFailures && len(s.Failed) > 0 {
		each = max(each, min(slices.Min(s.Failed), mostSeeds))
	}
	return min(times*int(max(each, 1)), mostSeeds)
}

// otherSeeds is the sample of the seeds that have not run before. Unless they are needed as evidence, they only search.
func (s *sampler) otherSeeds(p faults.Plan, needed bool) sample {
	was, fresh := p.Expect.Seeds, uint64(freshSeeds)
	if s.result.Cost().Costly {
		fresh = freshGuestSeeds
	}
	others := sample{plan: func(i int) faults.Plan { return nthSeed(p, fresh+uint64(1+i)) }, runs: searchedSeeds(was), broken: 1, records: huntRecords}
	others.enough, others.recipe = EnoughSeeds(was), was.Recipe
	if s.result.Cost().Costly {
		others.runs = min(others.runs, guestSeeds)
		if others.enough > most { // they would take hours
			others.enough = 0
		}
	}
	if needed && others.enough > 0 {
		others.runs, others.records = margin*others.enough, 0
	}
	return others
}

// seedRuns is how many runs checkSeeds makes if all pass.
func (s *sampler) seedRuns(p faults.Plan, needed bool) int {
	if p.Expect == nil || p.Expect.Seeds == nil {
		return 0
	}
	others := s.otherSeeds(p, needed)
	return len(p.Expect.Seeds.Failed) + min(others.runs, cmp.Or(others.enough, others.runs))
}

// checkSeeds runs those that have failed, and then others. It returns a plan that fails, if any does.
func (s *sampler) checkSeeds(p faults.Plan, needed bool) (out *Seeds, example *faults.Plan) {
	was, others := p.Expect.Seeds, s.otherSeeds(p, needed)
	out = &Seeds{Failed: was.Failed, Before: was.Near, Enough: others.enough}
	s.expected = s.runs + s.seedRuns(p, needed)
	out.After, example = s.count(sample{plan: func(i int) faults.Plan { return seeded(p, was.Failed[i]) }, runs: len(was.Failed), broken: 1})
	if example == nil {
		out.After, example = s.count(others)
	}
	if example != nil {
		out.Fails = example.Seed
	}
	return out, example
}
