package cli

import (
	"cmp"
	"context"
	"fmt"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/explain/outline"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// firstBudget is the trace records that the first search for a smaller run may simulate: about 3 CPU-seconds, as in go test.
const firstBudget = 3_000_000

// explainFirst shrinks the first failure of a hunt, unless --shrink has, and returns its outline; "" if it has none.
// The report of a test has its own outlines.
func (a *app) explainFirst(ctx context.Context, plans *failure.Finds, rep *engine.HuntReport, f *huntFlags) string {
	if !f.explains || f.json || rep.Test != nil || len(rep.Causes) == 0 || a.interrupted() {
		return ""
	}
	x := failure.SmallestOf(rep, rep.Causes[0])
	if x.Artifact == "" || !repeats(x.Property) {
		return ""
	}
	if !f.shrink {
		if err := plans.Shrink(ctx, rep, x, reduce.Options{Budget: firstBudget, Effort: reduce.DefaultEffort, Width: f.workers}); err != nil {
			a.env.Notef("note: seed %d was not shrunk: %v", x.Seed, err)
		}
	}
	shown, heading := x.Plan, ""
	if x.Small != nil {
		if small, err := plans.Subject.ReadPlan(x.Small.Artifact); err == nil {
			shown, heading = small.Plan, fmt.Sprintf("Seed %d, shrunk to %v:\n", x.Seed, x.Small.Size)
		}
	}
	if text := outlineOf(plans.Subject, shown, x.Property, cmp.Or(a.term.width, outline.Width)); text != "" {
		return heading + text
	}
	return ""
}

// outlineOf runs a plan that violates a property again, for the text of its outline; "" if that run has none.
func outlineOf(s *subject.Subject, plan faults.Plan, property string, width int) string {
	if !repeats(property) {
		return ""
	}
	again, err := s.Scenario.Run(plan, scenarios.Options{Records: true})
	if err != nil || again.Result.Headline() == nil {
		return ""
	}
	stories := failure.Stories(s.Scenario, again.Result)
	if len(stories) == 0 {
		return ""
	}
	return outline.Text(stories[0], again.Result.Headline(), width)
}

// repeats reports whether a run that violates a property would end, and be the same, if it ran again.
func repeats(property string) bool {
	return property != run.HangProperty && property != run.DeterministicProperty
}
