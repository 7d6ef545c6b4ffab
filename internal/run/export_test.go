package run

import (
	"time"

	"distsim/faults"
)

// InVain is after how many looks a run hangs that has stood still since before the first.
const InVain = looks + 1

// RunWatched is System.Run with a watchdog that looks when it is told to.
func (s *System) RunWatched(plan faults.Plan, look <-chan time.Time) (*Result, error) {
	t := s.Trial(plan, Options{})
	t.look = look
	return t.contained(firstAttempt)
}
