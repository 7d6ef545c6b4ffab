//go:build linux

package watch

import (
	"slices"
	"time"

	"distsim/internal/guests/system/hooks"
)

// The course's test of speed wants 1,000 operations at 33ms each.
const (
	quickOperations      = 1100
	quickTick, laterTick = int64(20 * time.Millisecond), int64(200 * time.Millisecond)
)

// pacing is that of the clerks and calls of one test.
type pacing struct {
	operations int
	tickEnds   int64
	clerks     []any         // that have begun an operation in this tick
	busyUntil  map[any]int64 // by end
}

var pace pacing

// ResetPace begins labrpc.MakeNetwork.
func ResetPace() { pace = pacing{} }

// Pace begins an operation of a clerk, and lets each clerk begin one in a tick. Unlike the rest of the package it changes
// the run. Computing takes no virtual time, so a clerk that loops for a second would make a log of many thousand
// entries, which its servers encode again for each one. Clerks that wait go on together, and so stay concurrent.
func Pace(clerk any) {
	for wait := pace.admit(clerk); wait > 0; wait = pace.admit(clerk) {
		time.Sleep(wait)
	}
}

// admit returns how long a clerk must wait, or 0.
func (p *pacing) admit(clerk any) time.Duration {
	hide(1)
	defer hide(-1)
	if hooks.Mono >= p.tickEnds {
		p.clerks = nil
		p.tickEnds = hooks.Mono + quickTick
		if p.operations > quickOperations {
			p.tickEnds = hooks.Mono + laterTick
		}
	}
	if slices.Contains(p.clerks, clerk) {
		return time.Duration(p.tickEnds - hooks.Mono)
	}
	p.clerks = append(p.clerks, clerk)
	p.operations++
	return 0
}

// An end carries a burst of 200 calls at once, and then 200 a second.
const callTime, burstTime, longestDelay = int64(5 * time.Millisecond), int64(time.Second), int64(100 * time.Millisecond)

// PaceCall begins ClientEnd.Call, and delays it if its end is flooded. A server that retries at once would otherwise
// make many thousand calls in each virtual second.
func PaceCall(end any) {
	if wait := pace.queue(end); wait > 0 {
		time.Sleep(wait)
	}
}

func (p *pacing) queue(end any) time.Duration {
	hide(1)
	defer hide(-1)
	if p.busyUntil == nil {
		p.busyUntil = map[any]int64{}
	}
	backlog := min(max(0, p.busyUntil[end]-hooks.Mono)+callTime, burstTime+longestDelay)
	p.busyUntil[end] = hooks.Mono + backlog
	return time.Duration(backlog - burstTime)
}
