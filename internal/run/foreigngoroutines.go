package run

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"distsim/internal/self"
	"distsim/sim"
)

// strays keeps the goroutines that nodes have started out of the kernel. One may use an Env while the step waits for it.
// It races with the run if the step ends first, or if a second one comes at the same time.
type strays struct {
	pulse   *pulse
	waiting atomic.Pointer[alarm] // of the goroutine that wants to use an Env
	second  atomic.Bool           // another one has come meanwhile
	over    atomic.Bool           // the run is
	known   int                   // goroutines of the process, after the latest event
}

const (
	mostPolls      = 2000 // of a millisecond each, for goroutines to block
	mostGoroutines = 500  // of a process whose stacks are still cheap to list
	trustedAfter   = 64   // uses that a step has waited for
)

// joins counts those uses, in an *atomic.Int64 by the goroutine's function.
var joins sync.Map

// enter returns if the calling goroutine may use an Env, and otherwise ends it.
func (s *strays) enter() {
	bottom := outermostFrame()
	if isScheduled(bottom) {
		return
	}
	if s.over.Load() {
		runtime.Goexit()
	}
	count, _ := joins.LoadOrStore(bottom.Function, new(atomic.Int64))
	joined := count.(*atomic.Int64)
	if joined.Load() >= trustedAfter {
		return
	}
	a := &alarm{property: DeterministicProperty, stack: string(debug.Stack())}
	if !s.waiting.CompareAndSwap(nil, a) {
		s.second.Store(true)
		runtime.Goexit()
	}
	if uses := s.awaitStep(); uses > 0 && !s.over.Load() && !s.second.Load() {
		joined.Add(uses)
		s.waiting.Store(nil)
		return
	}
	if !s.over.Load() { // the step cannot end without this goroutine
		s.pulse.raise(a)
		s.pulse.done <- ending{}
	}
	runtime.Goexit()
}

func outermostFrame() runtime.Frame {
	callers := make([]uintptr, 32)
	for {
		if n := runtime.Callers(0, callers); n < len(callers) {
			f, _ := runtime.CallersFrames(callers[n-2 : n-1]).Next() // the last is runtime.goexit
			return f
		}
		callers = make([]uintptr, 4*len(callers))
	}
}

// isScheduled reports whether a goroutine with this outermost frame is that of a run, a coroutine or a test.
func isScheduled(f runtime.Frame) bool {
	return !strings.HasSuffix(f.File, "_test.go") && slices.ContainsFunc([]string{self.Prefix + "internal/run.", self.Prefix + "sim/simtest.", "iter.", "runtime.", "testing."},
		func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) })
}

// awaitStep waits until the run blocks or is over, and returns for how many uses that counts; 0 if it is over. A step that
// does neither may be waiting in another way, such as for a mutex. That proves nothing, and is too slow to ask again.
func (s *strays) awaitStep() int64 {
	for range mostPolls {
		switch {
		case s.over.Load():
			return 0
		case s.othersAreBlocked():
			return 1
		}
		time.Sleep(time.Millisecond)
	}
	return trustedAfter
}

// othersAreBlocked looks at the run's goroutine and those that descend from it, apart from the caller.
func (s *strays) othersAreBlocked() bool {
	threads := threadsOf(allStacks())
	family := familyOf(*s.pulse.goroutine.Load(), threads)
	return !slices.ContainsFunc(threads[1:], func(x thread) bool { return family[x.id] && !x.blocked() })
}

func (x *thread) blocked() bool {
	if x.state == "sleep" || strings.HasSuffix(x.state, "Lock") { // for a step, those are no ways to wait for a goroutine
		return !strings.Contains(x.stack, self.Prefix+"sim.")
	}
	return slices.ContainsFunc([]string{"chan ", "select", "sync.", "coroutine", "IO wait"}, func(prefix string) bool { return strings.HasPrefix(x.state, prefix) })
}

// afterEvent lets new goroutines run until they block, and ends the run if one wants to use an Env.
func (s *strays) afterEvent(*sim.World, sim.NodeID) {
	if n := runtime.NumGoroutine(); n > s.known && n <= mostGoroutines {
		s.settle()
	}
	s.known = runtime.NumGoroutine()
	if a := s.waiting.Load(); a != nil {
		s.over.Store(true)
		s.pulse.raise(a)
		runtime.Goexit()
	}
}

// settle gives up after a while, since a goroutine may compute forever.
func (s *strays) settle() {
	runtime.Gosched()
	for i := 0; i < mostPolls/20 && s.waiting.Load() == nil && runtime.NumGoroutine() > s.known && !s.othersAreBlocked(); i++ {
		time.Sleep(time.Millisecond)
	}
}
