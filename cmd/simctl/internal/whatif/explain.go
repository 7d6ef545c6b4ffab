package whatif

import (
	"slices"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/explain/outline"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// shrinkBudget is how many records all runs of a shrink may have together: a few seconds of waiting.
const shrinkBudget = 2_000_000

// Explain shrinks the run and says why it violates a property. Parameters that are durations keep
// their values, since a bound or a lease time is part of what the reader was told about the property.
func (b *Branch) Explain(property string) (*counterfactual.Explanation, error) {
	whole, err := b.Run()
	if err != nil {
		return nil, err
	}
	subject := b.Scenario.Subject()
	if subject.Sizes != nil {
		subject.Sizes = sameDurations{subject.Sizes, b.Scenario.Params}
	}
	f, err := analysis.Run(subject, whole.Result, analysis.Options{
		Property: property, Shrink: analysis.FewFaults, Explain: true, Budget: analysis.Budget{Search: shrinkBudget},
	})
	if err != nil {
		return nil, err
	}
	f.Why.Account = nil // a lesson shows the few events that its questions are about
	return f.Why, nil
}

// Outline is the text that simctl explain begins with for the plan of the run, in lines of at most width characters.
// Like that command, it shrinks the plan unless it is a shrunk one.
func (b *Branch) Outline(property string, width int) (string, error) {
	whole, err := b.Run()
	if err != nil {
		return "", err
	}
	subject, r := b.Scenario.Subject(), whole.Result
	if i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == run.HangProperty }); i >= 0 {
		subject.Run = nil // each rerun would hang
		told := outline.Of(subject, r, run.HangProperty, outline.Options{})
		if told == nil {
			return "", reduce.ErrHangs
		}
		return outline.Text(told, &r.Findings[i], width), nil
	}
	f, err := analysis.Run(subject, r, analysis.Options{
		Property: property, Search: reduce.Options{KeepShrunk: len(b.Path.Changes) == 0},
		Explain: true, TextOnly: true,
	})
	if err != nil {
		return "", err
	}
	return f.Why.Outline(width), nil
}

// sameDurations shrinks every parameter but the durations.
type sameDurations struct {
	reduce.Sizes
	declared []scenarios.Param
}

// Smaller leaves out the candidates that change a duration.
func (s sameDurations) Smaller(params []faults.Param) [][]faults.Param {
	return slices.DeleteFunc(s.Sizes.Smaller(params), func(smaller []faults.Param) bool {
		return slices.ContainsFunc(smaller, func(p faults.Param) bool { return !slices.Contains(params, p) && s.isDuration(p.Name) })
	})
}

func (s sameDurations) isDuration(name string) bool {
	return slices.ContainsFunc(s.declared, func(p scenarios.Param) bool { return p.Name == name && p.Kind == scenarios.Duration })
}
