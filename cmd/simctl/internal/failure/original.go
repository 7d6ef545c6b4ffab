package failure

import (
	"context"
	"path/filepath"
	"slices"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// Original is how the original of a shrunk plan ends.
type Original struct {
	File    string      `json:"file"`
	Passes  bool        `json:"passes"` // the property holds, whatever becomes of others
	Outcome string      `json:"outcome"`
	Reason  string      `json:"reason,omitempty"` // for an outcome other than OriginalPasses and OriginalFails
	Known   bool        `json:"known,omitempty"`  // the known.txt beside it accepts all its causes
	Run     *run.Result `json:"-"`                // nil if it has not run

	plan *subject.Plan
}

// The outcomes of an Original.
const (
	OriginalPasses       = "passes"
	OriginalFails        = "fails" // it violates the property, within the fault model
	OriginalOtherwise    = "fails otherwise"
	OriginalInconclusive = "inconclusive"
	OriginalNotRun       = "not run"
)

// IsZero leaves an original that has not run out of JSON, where "passes": false would read as a failure.
func (o *Original) IsZero() bool { return o == nil || o.Run == nil }

// Objects reports whether its run rules out the verdict "fixed".
func (o *Original) Objects() bool {
	return o.Outcome == OriginalFails || o.Run != nil && o.Outcome != OriginalPasses && !o.Known
}

// originalOf is the plan that another was shrunk from, before its run; nil if there has never been one.
func originalOf(small *subject.Plan) *Original {
	if p := small.Original(); p != nil {
		return &Original{File: p.Path, Outcome: OriginalNotRun, plan: p}
	}
	if e := small.Plan.Expect; e != nil && e.Original != "" {
		file := filepath.Join(filepath.Dir(small.Path), filepath.FromSlash(e.Original))
		return &Original{File: file, Outcome: OriginalNotRun, Reason: "the file is missing, or is no plan of this test"}
	}
	return nil
}

func (o *Original) run(ctx context.Context, property string) {
	if o.plan == nil {
		return
	}
	if ctx.Err() != nil {
		o.Reason = "the check was interrupted"
		return
	}
	judge := reduce.NewJudgeOf(o.plan.Scenario.Subject(), property)
	r, err := judge.Run(o.plan.Plan)
	if err != nil {
		o.Reason = err.Error()
		return
	}
	o.judge(r, property)
}

// judge takes the outcome from a run.
func (o *Original) judge(r *run.Result, property string) {
	o.Run, o.Passes = r, !slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == property })
	violated := cause.First(r, property) != ""
	causes := slices.DeleteFunc(cause.Of(r, nil), func(c cause.Cause) bool { return !c.Finding.Verdict.Broken() })
	switch {
	case violated && r.OutsideModel == nil:
		o.Outcome = OriginalFails
	case violated:
		o.Outcome, o.Reason = OriginalInconclusive, "it violates "+property+", but outside the fault model: "+r.OutsideModel.Error()
	case len(causes) > 0:
		o.Outcome, o.Reason = OriginalOtherwise, causes[0].Narrow
	case !o.Passes:
		o.Outcome, o.Reason = OriginalInconclusive, "the checker reached no verdict on "+property
	default:
		o.Outcome = OriginalPasses
	}
	known, _ := hunt.ReadKnown(filepath.Join(filepath.Dir(o.File), cause.FileName)) // without a valid list, no cause is known
	unknown := slices.IndexFunc(causes, func(c cause.Cause) bool { return known.Find(c.Names) == nil })
	o.Known = len(causes) > 0 && unknown < 0
	if o.Outcome == OriginalOtherwise && !o.Known {
		o.Reason = causes[unknown].Narrow
	}
}
