//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// linger lets the goroutines go on that a test binary leaves when it exits with status 0.
type linger struct {
	wanted bool
	main   hooks.Goroutine // the one that waits to exit
	until  int64
	work   int
	stuck  bool // none of them can ever run again
}

// It ends after a minute, or after so much work, as tickers and loops never end. A lock or channel operation counts 1.
const lingerTime, lingerWork, stepWork, busyWork = 60e9, 20_000, 10, 10_000

// runOn returns when the process may exit. It reports the goroutines that are then left.
func (s *system) runOn() {
	l := &s.alone.linger
	if !l.wanted || runtime.NumGoroutine() == 1 {
		return
	}
	*l = linger{until: hooks.Mono + lingerTime}
	l.main, _ = hooks.Runtime.Current()
	s.alone.deadline = l.until + 2*patience
	s.point(hooks.OpEnd, &line{}, 0, 0)
	s.emit(&wire.Message{Kind: wire.Lingers})
	s.ask() // the effects of a step that hangs are dropped
	hooks.Runtime.Park(0)
	if runtime.NumGoroutine() == 1 {
		return
	}
	s.locks, hooks.Locks = locks{}, nil // or every lock that is awaited would be reachable
	hooks.Runtime.FindLeaks()
	m := wire.Message{Kind: wire.Left}
	if l.stuck {
		m.N = 1
	}
	for _, stack := range allStacks()[1:] {
		m.Data = []byte(stack[:min(len(stack), wire.MaxData)])
		s.emit(&m)
	}
}

// endsLinger is called when all goroutines wait, and reports whether it has let runOn go on. It leaves a cycle of
// locks to checkDeadlock.
func (s *system) endsLinger(next int64) bool {
	l := &s.alone.linger
	if l.main == 0 {
		return false
	}
	l.work += stepWork
	l.stuck = next == 0 && !s.mayBeWoken()
	over := l.stuck || next > l.until && !s.awaitsServer() || l.work >= lingerWork || runtime.NumGoroutine() == 1
	if hooks.Mono < s.alone.deadline && (!over || s.locks.waiting > 0 && s.locks.cycle(hooks.Mono) != nil) {
		return false
	}
	hooks.Runtime.Ready(l.main)
	l.main = 0
	return true
}
