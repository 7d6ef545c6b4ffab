package hunt

import (
	"time"

	"distsim/sim/run"
)

// HostInternals is what simctl needs of a remote.Host beyond its API.
type HostInternals struct {
	CPUTime func() time.Duration
	Values  func(of *run.Result, samples ...any) error
}

// ReportInternals is what simctl needs of a scenarios.HuntReport beyond its API.
type ReportInternals[Report any] struct {
	Add func(other *Report)
}
