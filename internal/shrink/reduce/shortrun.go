package reduce

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reruns"
	"distsim/sim"
)

// A long run of guests has dozens of faults, and its reruns are too costly to remove them one by one. A short run with the
// same failure has only a few to begin with. So shrinking first looks for one, with half of its budget in addition.

// fewestShortRuns must fit into that, or the search is not worth it.
const fewestShortRuns = 8

// readableOperations is how many a finished report of guests may have.
const readableOperations = 20

// longParams belong to the seed of a long run.
var longParams = []string{settings.AgeParam, settings.BootSeedParam, settings.WarmUpParam, settings.LivenessParam, settings.WorkloadParam, settings.LengthParam}

// reduceCostly is Reduce for guests.
func reduceCostly(s Subject, failing *run.Result, property string, o Options) (shrink.Found, error) {
	j := newJudge(s, failing, property)
	short, runs := j.seekShortRun(failing, o)
	left, err := removeOnly(s, cmp.Or(short, failing), property, o)
	left.Runs += runs
	size, hadItsChance := left.Size(), left.Budget >= reruns.Full/2
	if hadItsChance && size.Faults <= ReadableFaults && size.Operations <= readableOperations { // more work would gain little
		left.CutShort = left.Stopped
	}
	if short != nil {
		first := shrink.Found{Plan: failing.Plan, Seen: shrink.Seen{Costly: true}}
		j.before(failing, found(failing, property), &first.Seen)
		left.Before = first.Size()
	}
	return left, err
}

// seekShortRun returns one with the same failure and fewer faults, or nil.
func (j *judge) seekShortRun(failing *run.Result, o Options) (_ *run.Result, runs int) {
	budget := cmp.Or(o.Budget, shrink.DefaultBudget(true)) / 2
	if !mayFailInShortRun(failing, j.property) || failing.Work() > budget || o.KeepClients {
		return nil, 0
	}
	plan := faults.Plan{Version: faults.Version, Scenario: failing.Plan.Scenario, Date: failing.Plan.Date}
	plan.Params = slices.DeleteFunc(slices.Clone(failing.Plan.Params), func(p faults.Param) bool { return slices.Contains(longParams, p.Name) })
	plan.Params = append(plan.Params, faults.Param{Name: settings.LengthParam, Value: settings.Short})
	for spent := uint64(0); spent < budget && (o.Stop == nil || !o.Stop()); {
		plan.Seed = schedule.ShortSeed(uint64(runs))
		runs++
		r, err := j.Subject.Run(plan, run.Options{})
		if err != nil || !isShortRun(r) { // the test makes no such runs
			break
		}
		if f := found(r, j.property); f != nil && j.same(r, f) && len(r.Plan.Faults) < len(failing.Plan.Faults) {
			return r, runs
		}
		spent += r.Work()
		if runs == 1 && spent > budget/fewestShortRuns {
			break
		}
	}
	return nil, runs
}

// mayFailInShortRun is false for a failure that has few faults already, or has needed what a short run lacks.
func mayFailInShortRun(failing *run.Result, property string) bool {
	plan, f := failing.Plan, found(failing, property)
	if f == nil || property == run.HangProperty {
		return false
	}
	_, hasEpisodes := plan.Param(settings.LeadParam)
	isEdited := plan.Expect != nil && plan.Expect.Edited
	isLate := failing.WentOn || plan.Settle > 0 && f.At > failing.End-sim.Time(plan.Settle)
	return len(plan.Faults) > ReadableFaults && len(plan.Params) > 0 && !hasEpisodes && !isEdited && !isLate
}

func isShortRun(r *run.Result) bool {
	return r.Coverage != nil && slices.ContainsFunc(r.Coverage.Recipes, func(c run.Counted) bool { return c.Text == string(schedule.ShortRun) })
}
