package whatif

import (
	"distsim/sim/run"
	"distsim/sim/run/causes"
	"distsim/sim/run/reduce"
)

// shrinkBudget is how many records all runs of a shrink may have together: a few seconds of waiting.
const shrinkBudget = 2_000_000

// Explain shrinks the run and says why it violates a property.
func (b *Branch) Explain(property string) (*causes.Explanation, error) {
	whole, err := b.Run()
	if err != nil {
		return nil, err
	}
	subject := b.Scenario.Subject()
	small, err := reduce.Reduce(subject, whole.Result, property, reduce.Options{Budget: shrinkBudget})
	if err != nil {
		return nil, err
	}
	recorded, err := subject.Run(small.Plan, run.Options{Records: true})
	if err != nil {
		return nil, err
	}
	return causes.Explain(subject, recorded, property, causes.Options{})
}
