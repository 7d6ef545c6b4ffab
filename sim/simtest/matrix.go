package simtest

import (
	"slices"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/guests"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/schedule"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// matrixOf is the fault matrix that the seed of a plan sees, or nil.
func (c resolved) matrixOf(plan faults.Plan, build func(w *sim.World)) *matrix.Matrix {
	if plan.Faults != nil || !plan.Rules().Has(semantics.BaselineComparison) {
		return nil
	}
	return c.matrix(build, plan.Rules())
}

// matrix is the fault matrix of a test that has only a probe; nil for any other.
func (c resolved) matrix(build func(w *sim.World), rules semantics.Rules) *matrix.Matrix {
	m := c.measure(build)
	test := c.scheduled(m.control, rules)
	if test.Kind != schedule.ProbeOnly || !test.Episodes {
		return nil
	}
	m.listed.Do(func() {
		b := c.baselines(build).Get(recovery.Length{})
		if !fitsEpisodes(b) || b.End == 0 {
			return
		}
		w := sim.New(sim.Config{})
		defer w.Close()
		add(build, w)
		model, cost := c.scaled(m.scale).model(), m.control.Cost
		built := matrix.Build(matrix.Test{
			Baseline: b, Longest: c.longestOutage(), MaxDown: model.MaxDown, Boot: cost.OneBoot, Start: cost.NativeBoots - guests.Spared(cost.Shared()),
			Allows: func(column matrix.Column, server sim.NodeID) bool { return model.AllowsCell(column, server, w) },
		})
		if built.Seeds() > 0 {
			m.matrix = built
		}
	})
	return m.matrix.After(test.BeforeMatrix())
}

// nameCauses lists those of a run that has failed.
func nameCauses(r *run.Result) (names []matrix.Cause) {
	var stories []*story.Story
	if cause.NeedsStories(r) && len(r.Trace.Records()) > 0 {
		stories = r.Stories()
	}
	for _, c := range cause.Of(r, stories) {
		names = append(names, matrix.Cause(c.Narrow))
	}
	return names
}

// control is how a test steers the batches of its fault matrix. A known cause must not keep the other cells from running.
func (r *runner) control(a attempt) matrix.Control {
	c := matrix.Control{GoesOn: r.hunt.KeepGoing || len(r.hunt.Known) > 0}
	needsWholeSeeds := r.parallel || r.hunt.KeepGoing || r.hunt.Drawn // the latter two run a failing seed again by its number
	if a.job.Kind == hunt.Seeds && r.hunt.Budget != nil && !needsWholeSeeds {
		stop := r.hunt.EndsSeed
		c.Stop = &stop
	}
	return c
}

// chooseFailure returns the one to report among the recorded first failure of a seed and the further ones of its batch.
// That is the first with a new cause, or with the cause that the attempt is for. It counts the others.
func (r *runner) chooseFailure(first *Outcome, tr *trial, a attempt) *Outcome {
	all := []*Outcome{first}
	for _, further := range first.Result.Further {
		all = append(all, outcomeOf(further, tr.own).recorded(tr))
	}
	for _, o := range all {
		o.numbered = tr.numbered
	}
	wanted := func(o *Outcome) bool {
		names := hunt.NarrowNames(r.hunt.Fresh(o.symptoms()))
		return len(names) > 0 && (a.job.Cause == "" || slices.Contains(names, a.job.Cause))
	}
	chosen := max(slices.IndexFunc(all, wanted), 0)
	for i, o := range all {
		if i != chosen && a.job.Kind == hunt.Seeds && (r.hunt.KeepGoing || i < chosen) {
			r.enter(o, a, true)
		}
	}
	return all[chosen]
}
