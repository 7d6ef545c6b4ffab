// Package recovery has what the checks that a service recovers share with the planner of episodes: above all the
// baseline, which is what a run without faults has shown. Package run makes the checks, and package faults plans.
package recovery

import (
	"time"

	"distsim/internal/plan/sites"
	"distsim/sim"
)

// The properties.
const (
	Probe        = "probe"         // the probe keeps passing without faults
	Recovers     = "recovers"      // the probe and the health checks pass again after faults, or the clients' operations succeed again
	KeepsWorking = "keeps-working" // each request that the servers repeat succeeds again
	Capacity     = "capacity"      // the servers use as many connections at once as they did
	CallsEnd     = "calls-end"     // the servers answer or close each HTTP request
	Exception    = "exception"     // no exception is uncaught
)

// Properties lists those that need a Baseline.
var Properties = []string{Probe, Recovers, KeepsWorking, Capacity, CallsEnd}

// The beginnings of the causes of damage that violates no property.
const (
	Copies     = "copies"      // each run of the probe makes the servers send a request twice
	Rate       = "rate"        // the rate of a periodic request stays far from that of the baseline
	LockWait   = "lock-wait"   // a client has waited long for a free lock
	NewAddress = "new-address" // a run fails after a server has moved
)

// Checks are what the checks and the episodes of one run need to know of its test.
type Checks struct {
	Baseline *Baseline     // nil: there are no checks
	Longer   Baselines     // for runs that outlast Baseline
	Longest  time.Duration // the limit of the test for the length of a fault
	Budget   uint64        // of work, for all episodes of a seed but its last
	MayRerun bool          // clients that end without being served may run again, although there is no Baseline

	Learning *Learning // if set, the run makes a baseline
}

// Learning asks a run for a baseline.
type Learning struct {
	Baseline *Baseline // is filled in
	Length   Length

	// AfterRest, if set, makes the baseline the continuation of a run that measures the test. It is called when that run has
	// come to rest, and reports whether to go on. The result of the run stays that of the first part.
	AfterRest func(*sim.World) bool
}

// An Episode is a few faults that belong together.
type Episode struct {
	From, To sim.Time
	Begins   []sim.Time // of its faults, in order
	Kinds    []string   // of the faults that have had an effect, each once

	Request *sites.Selector // that its only fault waits for; nil: its faults go by time
}

// Progress is that of an episode whose only fault waits for a request.
type Progress struct {
	InForce bool
	Struck  bool // it has taken its packet
}

// Silence says at which requests a run has connections go silent for good, in place of other episodes.
type Silence int

// The values of Silence.
const (
	NoSilence Silence = iota
	AtPeriodic
	AtOthers
)

// Lead is the usual value of settings.Settings.Lead.
const Lead = 300 * time.Millisecond

// LongOutage is the longest fault of an episode. It outlasts a program that gives up after five minutes, several times.
const LongOutage = 16 * time.Minute
