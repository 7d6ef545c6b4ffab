package simtest

import (
	"fmt"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/sim/input/escape"
	"distsim/sim/run"
)

// nearbySeeds is how many other seeds a saved plan gets.
const nearbySeeds = 8

// passesNearby follows a plan with guests that has recorded a failure, and now passes. Another interpreter or compiler
// changes the order of threads, so that may be luck. It looks for the same violation in the original of a shrunk plan,
// and with the next seeds.
func (r *runner) passesNearby(t testing.TB, file string, saved faults.Plan, o *Outcome) bool {
	t.Helper()
	want := saved.Expect
	if want == nil || want.Edited || len(want.Properties) == 0 || !o.Result.Guests.Any() {
		return true
	}
	changed := o.Result.ChangedFiles(want)
	name, original := r.original(t, file, saved)
	if changed == "" && (name == "" || run.SameBuild(want.Build, o.Result.Recorded().Expect.Build)) {
		return true
	}
	if changed == "" {
		changed = "another build recorded it"
	}
	notes := func(other string) string {
		return fmt.Sprintf("%s passes, but %s, so the bug is still there\n%s\n", escape.Line(file), other, changed)
	}
	if name != "" && r.violates(t, original, want) {
		r.try(t, attempt{plan: original, tell: func(o *Outcome) string {
			return o.footer(r.filesOf(o, name), notes("its original fails"))
		}})
		return false
	}
	if name != "" && o.Result.Bounds.Check(saved.Faults, original.Faults) != nil { // see excused
		return true
	}
	plan := saved
	plan.Expect = nil
	for range nearbySeeds {
		plan.Seed++
		if r.violates(t, plan, want) {
			r.try(t, attempt{plan: plan, tell: func(o *Outcome) string {
				return r.save(o, notes(fmt.Sprint("fails with seed ", plan.Seed)))
			}})
			return false
		}
	}
	return true
}

// violates runs a plan without a report, and says whether it violates a property that a recorded run has.
func (r *runner) violates(t testing.TB, plan faults.Plan, want *faults.Expect) (yes bool) {
	apart(func() {
		result, err := r.candidate(t, plan, run.Options{})
		yes = err == nil && slices.ContainsFunc(result.Properties, func(p run.Property) bool {
			return p.Undeclared() && slices.Contains(want.Properties, faults.Property{Name: p.Name, Verdict: p.Verdict.String()})
		})
	})
	return yes
}
