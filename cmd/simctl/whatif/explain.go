package whatif

import (
	"distsim/sim/run/causes"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
)

// shrinkBudget is how many records all runs of a shrink may have together: a few seconds of waiting.
const shrinkBudget = 2_000_000

// Explain shrinks the run and says why it violates a property.
func (b *Branch) Explain(property string) (*causes.Explanation, error) {
	whole, err := b.Run()
	if err != nil {
		return nil, err
	}
	f, err := triage.Run(b.Scenario.Subject(), whole.Result, triage.Options{Property: property, Search: reduce.Options{Budget: shrinkBudget}, Explain: true})
	if err != nil {
		return nil, err
	}
	return f.Why, nil
}
