package hunt

import (
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/plan/near"
	"distsim/internal/plan/widen"
	"distsim/internal/report/cause"
	"distsim/internal/run"
)

// nearbySeeds is how many seeds a saved plan gets in each of its variations.
const nearbySeeds = 8

// Nearby follows a plan with guests, or a shrunk one, that has recorded a failure, and now passes. That may be luck: another interpreter or
// compiler changes the order of threads, and an edit within a function moves the lines that the plan stalls.
// A pinned schedule needs only another timeout.
type Nearby struct {
	Saved    faults.Plan
	Passed   *run.Result // its run
	Original faults.Plan // that it was shrunk from; the zero value if there is none
	Work     uint64      // of guests, after which no further variant runs; 0: no limit
}

// A Variant is a plan near a saved one.
type Variant struct {
	Plan       faults.Plan
	IsOriginal bool
	How        string // completes "the plan passes, but"
}

// Find returns the first variant that violates a property as the saved plan once did; nil if there is none.
// try returns nil for a plan that cannot run.
func (n Nearby) Find(try func(faults.Plan) *run.Result) *Variant {
	want := n.Saved.Expect
	if want == nil {
		return nil
	}
	recorded := func(p run.Property) bool {
		return p.Undeclared() && slices.Contains(want.Properties, faults.Property{Name: p.Name, Verdict: p.Verdict.String()})
	}
	if n.Passed.Takes().Orders {
		for _, v := range n.unpinned() {
			if r := try(v.Plan); r != nil && r.OutsideModel == nil && slices.ContainsFunc(r.Properties, recorded) {
				return &v
			}
		}
		return nil
	}
	var work uint64
	wider := n.withWiderStalls()
	for i, v := range append(wider, n.reordered()...) {
		r := try(v.Plan)
		if r == nil {
			continue
		}
		if slices.ContainsFunc(r.Properties, recorded) || i < len(wider) && len(cause.Violations(r)) > 0 {
			return &v
		}
		work += r.GuestWork
		if n.Work > 0 && work >= n.Work {
			break
		}
	}
	return nil
}

// withWiderStalls are the variants of a shrunk plan of another build.
func (n Nearby) withWiderStalls() (all []Variant) {
	const mostLines = 8
	lines := 0
	for _, e := range n.Saved.Faults {
		if f, ok := e.Fault.(faults.Stall); ok {
			lines += len(f.Lines)
		}
	}
	wider := widen.Plans(n.Saved)
	if len(wider) == 0 || lines > mostLines || run.SameBuild(n.Saved.Expect.Build, n.Passed.Build) {
		return nil
	}
	for plan := wider[0]; len(all) < nearbySeeds; plan.Seed++ {
		all = append(all, Variant{Plan: plan, How: "fails with all lines stalled of the functions in which it stalls one"})
	}
	return all
}

// reordered are the original, and the plan with the next seeds.
func (n Nearby) reordered() (all []Variant) {
	want, hasOriginal := n.Saved.Expect, n.Original.Version != 0
	changed := n.Passed.ChangedFiles(want)
	if changed == "" && hasOriginal && !run.SameBuild(want.Build, n.Passed.Recorded().Expect.Build) {
		changed = "another build recorded it"
	}
	if want.Edited || len(want.Properties) == 0 || changed == "" {
		return nil
	}
	so := ", so the bug is still there\n" + changed
	if hasOriginal {
		all = append(all, Variant{n.Original, true, "its original fails" + so})
	}
	if hasOriginal && n.Passed.Bounds.Check(n.Saved.Faults, n.Original.Faults) != nil { // correct code need not survive such faults
		return all
	}
	plan := n.Saved
	plan.Expect = nil
	for range nearbySeeds {
		plan.Seed++
		all = append(all, Variant{Plan: plan, How: fmt.Sprint("fails with seed ", plan.Seed, so)})
	}
	return all
}

// unpinned are the plan that a minimized one keeps for this purpose, perturbed versions of that or of a plain plan, and
// the seeds that have failed.
func (n Nearby) unpinned() (all []Variant) {
	const perturbed = 24
	want := n.Saved.Expect
	plan, pinned := cause.Unpinned(n.Saved)
	if !pinned && want.Seeds == nil || want.Edited {
		return nil
	}
	how := "it fails with another seed or other times"
	if pinned {
		all = append(all, Variant{Plan: plan, How: "the unpinned plan in that file still fails"})
		how = "the unpinned plan in that file fails with another seed or other times"
	}
	for i := range uint64(perturbed) {
		p := near.Beside(plan, i)
		p.Faults = n.Passed.Bounds.Clamp(p.Faults, plan.Faults)
		all = append(all, Variant{Plan: p, How: how})
	}
	for i := 0; want.Seeds != nil && i < len(want.Seeds.Failed); i++ {
		p := faults.Plan{Version: plan.Version, Scenario: plan.Scenario, Params: want.Seeds.Params, Seed: want.Seeds.Failed[i]}
		all = append(all, Variant{Plan: p, How: fmt.Sprintf("seed %d, which had the same failure, still fails", p.Seed)})
	}
	return all
}
