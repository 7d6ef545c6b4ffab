// Package overrun ends a search whose runs cost far more than their records say, as with large states or messages.
//
// The budget of a search counts records, so that its result does not depend on the machine. A Guard allows each record
// several times the time that it usually takes. So it ends only a search that the budget fails to bound.
package overrun

import (
	"fmt"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"sync"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/resources/cputime"
)

// mostHeap is by how many bytes the live heap may grow. The garbage collector takes as many again.
const mostHeap = 700 << 20

// perRecord is the time for a record, which usually takes 1 to 3µs. The race detector makes it ten times as slow.
var perRecord = sync.OnceValue(func() time.Duration {
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		return 100 * time.Microsecond
	}
	return 10 * time.Microsecond
})

// A Guard watches one search. A nil Guard never ends it.
type Guard struct {
	now  func() time.Time
	heap func() uint64

	mu       sync.Mutex
	end      time.Time
	mostHeap uint64
	reason   string
}

// Start begins to watch a search that may take some time beside that for its records. If it is remote, its runs are in another process.
func Start(grace time.Duration, remote bool) *Guard {
	return resume(evidence.Allowance{Time: grace, Heap: mostHeap}, busyClock(remote, time.Now, cputime.Used), liveHeap)
}

// Resume watches a part of a search, in the process that makes its runs. It returns nil for the zero Allowance.
func Resume(a evidence.Allowance) *Guard {
	return resume(a, busyClock(false, time.Now, cputime.Used), liveHeap)
}

// Stopwatch returns a function that says how much CPU time this process has used from now on. Since other tests may run in
// parallel, it is only so much faster than real time as the garbage collector makes one test.
func Stopwatch() (used func() time.Duration) {
	began, before := time.Now(), cputime.Used()
	return func() time.Duration { return min(cputime.Used()-before, time.Since(began)*5/4) }
}

// busyClock advances with the CPU time of this process, so that neither a busy machine nor a suspension ends a search.
// It is no faster than real time, since other tests may run in parallel. It does not see the CPU time of remote runs,
// so with those it is at least a quarter as fast as real time.
func busyClock(remote bool, now func() time.Time, cpu func() time.Duration) func() time.Time {
	began, before := now(), cpu()
	return func() time.Time {
		passed, used := now().Sub(began), cpu()-before
		if remote {
			used = max(used, passed/4)
		}
		return began.Add(min(used, passed))
	}
}

func resume(a evidence.Allowance, now func() time.Time, heap func() uint64) *Guard {
	if a == (evidence.Allowance{}) {
		return nil
	}
	return &Guard{now: now, heap: heap, end: now().Add(a.Time), mostHeap: heap() + a.Heap}
}

func liveHeap() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// Left is the allowance for a part of the search that begins now.
func (g *Guard) Left() evidence.Allowance {
	g.mu.Lock()
	defer g.mu.Unlock()
	return evidence.Allowance{Time: g.end.Sub(g.now()), Heap: g.mostHeap - min(g.heap(), g.mostHeap-1)}
}

// Count allows the time for some records.
func (g *Guard) Count(records uint64) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.end = g.end.Add(time.Duration(records) * perRecord())
}

// End ends the search for the reason that has ended a part of it, if there is one.
func (g *Guard) End(reason string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.reason == "" {
		g.reason = reason
	}
}

// Ends reports whether the search must end. It then always does.
func (g *Guard) Ends() bool {
	if g == nil {
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.reason != "":
	case g.now().After(g.end):
		g.reason = "the reruns took much more CPU time than the budget allows for"
	case g.heap() > g.mostHeap:
		g.reason = fmt.Sprintf("the process has grown by more than %d MB", mostHeap>>20)
	}
	return g.reason != ""
}

// Reason says why the search has had to end; "" if it has not.
func (g *Guard) Reason() string {
	if g == nil {
		return ""
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.reason
}
