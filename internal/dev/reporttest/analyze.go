package reporttest

import (
	"distsim/faults"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// Analyze runs a plan, and analyzes that run without shrinking it.
func Analyze(s reduce.Subject, plan faults.Plan, o analysis.Options) (*analysis.Failure, error) {
	failed, err := s.Run(plan, run.Options{})
	if err != nil {
		return nil, err
	}
	o.Shrink = analysis.AsItIs
	return analysis.Run(s, failed, o)
}
