//go:build linux && (amd64 || arm64)

package linux

import (
	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/wire"
)

// alone is the state of a guest that is the only node of its world, as a test binary is.
type alone struct {
	dir      string
	deadline int64 // 0: the guest is not alone

	switchCost, seed uint64
	schedule         uint64 // hooks.Schedule at the last charge
	computed         int64  // in this time slice
}

func (s *system) aloneEvent(m *wire.Message) {
	s.alone = alone{dir: m.Name, deadline: m.Time, switchCost: uint64(m.N), seed: hooks.Runtime.Random()}
	s.beforeSync()
}

// bootAlone enters the working directory.
func (s *system) bootAlone() {
	if l, e := s.locate(atCwd, s.alone.dir, followAlways); e == 0 && l.node != nil {
		s.cwd = l.node
	}
}

// mayBeWoken reports whether a goroutine waits for something that can come from outside the process. No other
// node connects to a guest that is alone, or sends it a signal.
func (s *system) mayBeWoken() bool {
	if s.alone.deadline != 0 {
		return s.waiting > 0 && len(s.syncs)+len(s.net.remote) > 0
	}
	return s.waiting > 0 || hooks.Signals
}

// checkDeadline does not return if the guest should have ended. Otherwise it is like checkDeadlock.
func (s *system) checkDeadline(next int64) int64 {
	switch deadline := s.alone.deadline; {
	case deadline == 0:
	case hooks.Mono >= deadline:
		s.send(&wire.Message{Kind: wire.Overdue, Data: stacks(true)})
	case next == 0 || next > deadline:
		return deadline
	}
	return next
}

// beforeSync sets the function that precedes each lock or channel operation.
func (s *system) beforeSync() {
	switch {
	case s.alone.switchCost > 0:
		hooks.Stall = s.compute
	case len(s.stalls.inForce) > 0:
		hooks.Stall = s.stall
	default:
		hooks.Stall = nil
	}
}

// timeSlice is for how long goroutines compute before the timers that are due fire.
const timeSlice = 20e3

// compute charges a seeded cost if there was a switch between goroutines. Timers fire only while all goroutines
// wait, so at the end of a time slice each one waits for that.
func (s *system) compute() {
	a := &s.alone
	if a.schedule != hooks.Schedule {
		a.schedule = hooks.Schedule
		cost := int64(scramble(a.seed, a.schedule) % a.switchCost)
		hooks.Mono += cost
		a.computed += cost
	}
	if a.computed >= timeSlice {
		hooks.Runtime.Park(hooks.Mono)
		a.computed = 0
	}
	if len(s.stalls.inForce) > 0 {
		s.stall()
	}
}
