// Package recovery has what the checks that a service recovers are made of: their settings, what a run without faults has
// learned, and the watcher of requests. Package run makes the checks, and package faults plans the episodes.
//
//	recovery.go  the settings of a run, and its parameters in a plan
//	baseline.go  what is learned
//	memory.go    what the runs of one test share
//	watch.go     the requests of a run
//	periodic.go  the requests that idle servers repeat
//	steps.go     the requests of one round, and how a fault finds each
//	kinds.go     when two requests are of one kind
package recovery

import (
	"fmt"
	"time"

	"distsim/sim"
)

// The properties.
const (
	Probe        = "probe"         // it passes twice without faults
	Recovers     = "recovers"      // it passes again after faults, or the clients' operations succeed again
	KeepsWorking = "keeps-working" // each request that idle servers repeat comes again
	Capacity     = "capacity"      // the servers use as many connections at once as they did
	CallsEnd     = "calls-end"     // they answer or close each HTTP request
	Exception    = "exception"     // none is uncaught
)

// Properties lists those that need a Baseline.
var Properties = []string{Probe, Recovers, KeepsWorking, Capacity, CallsEnd}

// Checks are the settings of one run.
type Checks struct {
	Params

	Baseline *Baseline     // nil: only exceptions are checked
	Longest  time.Duration // of the faults of an episode
	Budget   uint64        // of work, for all episodes of a seed but its last
	Turn     uint64        // how many earlier seeds have episodes

	Memory *Memory
	Learn  func(Length) *Baseline // makes a run without faults

	Learning *Length // if set, this is such a run, and it fills in Baseline
}

// A Length is that of a run without faults.
type Length struct {
	Rounds int           // of the probe or the clients
	Idle   time.Duration // before its last round; 0: the run is the first, which learns all there is
}

// An Episode is a few faults that belong together.
type Episode struct {
	From, To sim.Time
	Begins   []sim.Time // of its faults, in order
	Kinds    []string   // likewise, each once
}

// Silence says at which requests a run has connections go silent for good, in place of other episodes.
type Silence int

// The values of Silence.
const (
	NoSilence Silence = iota
	AtPeriodic
	AtOthers
)

// The usual values of Params.
const (
	Lead      = 300 * time.Millisecond
	LateAfter = 15 * time.Second
)

// LongOutage is the longest fault of an episode. It outlasts a program that gives up after five minutes, several times.
const LongOutage = 16 * time.Minute

// Params are the settings that a plan stores.
type Params struct {
	// Lead is for how long the load runs before each episode. Faults that are further apart belong to different ones.
	// 0: the run has no episodes.
	Lead time.Duration

	// LateAfter is after how much of a long outage the timers of servers may fire late. 0: they are exact.
	LateAfter time.Duration

	Exceptions bool // an uncaught one fails the run
}

// The names of Params in plans.
const (
	LeadParam       = "episodes"
	LateParam       = "late_timers"
	ExceptionsParam = "exceptions"

	Fail = "fail" // the value of ExceptionsParam
)

// SetExceptions reads the value of ExceptionsParam.
func (p *Params) SetExceptions(value string) error {
	if value != Fail {
		return fmt.Errorf("the plan's parameter %s is %q; set it to %s, or remove it", ExceptionsParam, value, Fail)
	}
	p.Exceptions = true
	return nil
}

// TriesSilence reports whether the seed is followed by runs in which connections go silent.
func (c *Checks) TriesSilence() bool {
	period, first := c.silenceTurns()
	return c.Turn%period == first
}

// SilentTurn is how many earlier seeds have been.
func (c *Checks) SilentTurn() uint64 {
	period, _ := c.silenceTurns()
	return c.Turn / period
}

// silenceTurns are few in a costly test, which first spends its time on failures. Such runs give only warnings.
func (c *Checks) silenceTurns() (period, first uint64) {
	const costly = 40_000_000
	if c.Budget >= costly {
		return 16, 9
	}
	return 4, 1
}
