package counterfactual

// Unusual lists the steps that set the failing run apart from passing ones, the most unusual first.
// They are hints from statistics, not tested causes.
type Unusual struct {
	Steps []UnusualStep `json:"steps"` // at most three

	// With RankOptions.Shown, Hints are the three most unusual steps that the outline lacks. Steps may have them too.
	Hints []UnusualStep `json:"hints,omitempty"`
}

// UnusualStep is one call of a node's handler, or a log line or message of a guest, with what is unusual about it.
type UnusualStep struct {
	AtNS   int64  `json:"at_ns"`
	Record uint64 `json:"record"`         // begins the step
	Step   int    `json:"step,omitempty"` // its number in a whole Account
	Node   string `json:"node"`
	Text   string `json:"text"`   // what happened
	Reason string `json:"reason"` // what is unusual about it

	Failing  Count `json:"failing_runs"`   // that have a step with this reason, the explained run included
	Passing  Count `json:"passing_runs"`   // likewise, of similar runs that pass
	Ordinary Count `json:"ordinary_steps"` // of the steps of this handler in passing runs of other seeds

	OrdinaryRuns Count `json:"ordinary_runs"` // of those runs
}

// Count is how many runs or steps have a property, of how many.
type Count struct {
	With int `json:"with"`
	Of   int `json:"of"`
}
