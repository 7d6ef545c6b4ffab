package shrink

import (
	"context"

	"distsim/faults"
)

// An Attempt is one further search for a plan with few faults; see package reduce. Its result depends only on these fields
// and on the system, so any process of a test can make it.
type Attempt struct {
	Failing  faults.Plan
	Hash     uint64 // of its run; a process that gets another one has another system
	Property string
	Cause    string // that the system must keep; "": any
	Number   uint64 // from 1; it selects the seeds to try
	Budget   uint64 // as in SearchOptions

	// What the first search has learned about the failure.
	QuotaRule                      int
	Faultless, Patient, AnyAnomaly bool
}

// Attempted is the result of an [Attempt].
type Attempted struct {
	Plan    faults.Plan // the simplest that it has seen to fail
	Anomaly string      // of that plan
	Runs    int
	Work    uint64 // in records
	Overrun string // why a guard has ended it early; "" if none has
}

// Elsewhere makes an attempt in another process, and ends it early with the context. It returns false if it cannot.
type Elsewhere func(context.Context, Attempt) (Attempted, bool)
