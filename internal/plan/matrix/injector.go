package matrix

import (
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// An Injector is what the runner needs of a faults.Installed beyond its API, to play episodes, cells and schedules.
// Package faults documents the methods.
type Injector[Fault any] interface {
	Inject(Fault) (heal func())
	PlanCell(c *Cell, atOnce bool) bool
	NextEpisode(c *recovery.Checks, work uint64, before func(restarted []sim.NodeID) bool) (recovery.Episode, bool)
	EndEpisode(*recovery.Episode)
	NoteKinds(*recovery.Episode)
	Progress() recovery.Progress
	Spans() []recovery.Episode
}
