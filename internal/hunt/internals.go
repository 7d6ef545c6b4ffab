package hunt

import "distsim/internal/doubt"

// ReportInternals is what simctl needs of an engine.HuntReport beyond its API.
type ReportInternals[Report any] struct {
	Add         func(other *Report)
	Sweep       func() *Sweep       // what the verdict depends on
	Groups      func() *Groups      // the failures by their first causes, in the order of the list
	Restore     func(doubt.Verdict) // marks the report as stored, and takes its own verdict on doubts or that of another shard
	JudgeDoubts func()              // sets the report's Doubts
	ListCauses  func()              // sets the report's Causes to those groups
}
