package simtest

import (
	"flag"
	"runtime"
	"strings"
	"sync"
	"testing"

	"distsim/internal/check/mistakes/source"
	"distsim/internal/delve"
	"distsim/internal/self"
)

// newWorkers must be called on the test's own goroutine.
func newWorkers() *workers {
	stack := make([]uintptr, 64)
	return &workers{stack: stack[:runtime.Callers(1, stack)]}
}

// whyAlone says why all seeds must run in the test's own process, or returns "". Whatever watches that process would
// otherwise see only some of them.
func (r *runner) whyAlone() string {
	switch {
	case testing.CoverMode() != "":
		return "go test measures coverage"
	case isProfiled():
		return "go test records a profile"
	case delve.Watches():
		return "the test is in a debugger"
	case r.cfg.measured != nil && r.cfg.measured.matrix != nil: // the limits of a test may end such a seed between its cells
		return "each has a batch of the fault matrix"
	case r.hasCleanups():
		return "the test has called t.Cleanup or t.Setenv, so code runs after the seeds"
	}
	calls, ok := r.callsOfTest()
	if !ok {
		return "a goroutine of the test has called simtest"
	}
	return source.Recorder(calls)
}

// callsOfTest returns the user's frames that have led to simtest. It returns false if some are on another goroutine than their test's.
func (r *runner) callsOfTest() (calls []source.Call, ok bool) {
	calls, ok = ownCalls(r.workers.stack)
	for _, stack := range creatorsOf(r.root) {
		more, known := ownCalls(stack)
		calls, ok = append(calls, more...), ok && known
	}
	return calls, ok
}

func isProfiled() bool {
	for _, name := range []string{"cpuprofile", "memprofile", "blockprofile", "mutexprofile", "trace"} {
		if f := flag.Lookup("test." + name); f != nil && f.Value.String() != "" {
			return true
		}
	}
	return false
}

// hasCleanups leaves out those of simtest.
func (r *runner) hasCleanups() bool {
	n, ok := countCleanups(r.root)
	if _, watchesPlans := families.Load(topLevel(r.root)); watchesPlans {
		n--
	}
	if r.seen.row != nil {
		n--
	}
	return n > 0 || !ok
}

// ownCalls returns the frames of a stack that are the user's. It reports whether the stack is that of a test function.
func ownCalls(stack []uintptr) (calls []source.Call, ok bool) {
	callee := "testing.(*T).Run" // the stack of a creator begins with its caller
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		isSimtest := strings.HasPrefix(frame.Function, self.Prefix+"sim/simtest.") && !strings.HasSuffix(frame.File, "_test.go")
		switch {
		case frame.Function == "testing.tRunner":
			return calls, true
		case !isSimtest && !strings.HasPrefix(frame.Function, "testing."):
			calls = append(calls, source.Call{Frame: frame, Callee: callee})
		}
		callee = frame.Function
	}
	return nil, false
}

// processors are shared by the tests of a process, so that parallel ones do not each start a worker on every core.
var processors processorShares

type processorShares struct {
	mu    sync.Mutex
	taken int
}

// take returns how many it has got. A single worker would only relieve the test itself, so it gets none or several.
func (p *processorShares) take(most int) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := min(most, runtime.GOMAXPROCS(0)-p.taken)
	if n < 2 {
		return 0
	}
	p.taken += n
	return n
}

func (p *processorShares) give(n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.taken -= n
}
