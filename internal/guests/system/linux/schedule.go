//go:build linux && (amd64 || arm64)

package linux

import (
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// schedule is where system calls and loops that poll let other goroutines run.
type schedule struct {
	noIO   [callLimit]bool // the calls about the process and its clocks
	files  burst
	vain   burst  // calls that gave EAGAIN since Go's poller last waited
	locker uint64 // the goroutine whose next call has had its stall

	stalledUntil int64 // when the last stalled goroutine goes on

	busySince, busyUntil int64 // of the latest row of steps that had too many operations
	loopReported         bool

	refusedAt int64 // the latest attempt to connect
	refusals  int   // in a row, each within retryWindow of the one before
	computed  int64 // in this step, in microseconds
}

// A step takes no time, so a loop over a file, a pipe or a socket would keep timers from firing. Each burst of so
// many operations takes at least burstTime.
const burstSize, burstTime = 1000, 1e6

// A burst counts the operations of one kind.
type burst struct {
	count int
	ends  int64
}

// spend counts an operation, and sleeps if the burst is used up.
func (s *system) spend(b *burst) {
	if s.native != nil { // the tracer counts every call
		return
	}
	if hooks.Mono >= b.ends {
		b.count, b.ends = 0, hooks.Mono+burstTime
	}
	b.count++
	switch {
	case b.count == burstSize+1:
		hooks.Runtime.Park(s.busy(b.ends))
	case b.count > burstSize:
		hooks.Runtime.Park(b.ends)
	}
}

// beforeCall precedes each system call. The poller counts those of sockets and pipes.
func (s *system) beforeCall(c *call) {
	if c.Trap >= callLimit || s.schedule.noIO[c.Trap] || !hooks.Runtime.MayPark() {
		return
	}
	s.measure()
	if !s.isStream(c.Args[0]) {
		s.spend(&s.schedule.files)
	}
	if len(s.stalls.inForce) == 0 {
		return
	}
	_, id := hooks.Runtime.Current()
	if id != s.schedule.locker {
		s.stallAt(true)
	}
	s.schedule.locker = 0
}

// afterVainCall follows EAGAIN, so that time passes in a loop that retries without Go's poller.
func (s *system) afterVainCall(c *call) {
	if s.isStream(c.Args[0]) && hooks.Runtime.MayPark() {
		s.spend(&s.schedule.vain)
	}
}

// beforeLock stalls a read or a write in place of its system call.
func (s *system) beforeLock() {
	if len(s.stalls.inForce) > 0 && hooks.Runtime.MayPark() {
		s.stallAt(true)
		_, s.schedule.locker = hooks.Runtime.Current()
	}
}

// isStream reports whether an argument is the descriptor of a socket, a pipe or a device.
func (s *system) isStream(arg uintptr) bool {
	d := s.description(int(min(arg, maxDescriptors)))
	if d == nil {
		return false
	}
	switch d.resource.(type) {
	case device, interface{ ready() *readiness }:
		return true
	}
	return false
}

// A loop that has kept the guest busy for loopPatience is reported. From then on it gets fewer turns, or each
// virtual second would cost a thousand full steps.
const loopPatience, longestLoopSleep = 1e9, 50e6

// A loop that goes on while connections keep being refused is taken for a client that retries without a pause.
// It computes nothing of use, and may last for a whole outage, so it gets fewer turns much sooner.
const retryWindow, retryPatience, longestRetrySleep = 2500e6, 100e6, 500e6

// leastRefusals tells retries from a program that has tried a peer or two, and then works.
const leastRefusals = 3

func (l *schedule) noteRefusal() {
	if hooks.Mono > l.refusedAt+retryWindow {
		l.refusals = 0
	}
	l.refusedAt = hooks.Mono
	l.refusals++
}

// retries reports whether connections keep being refused.
func (s *system) retries() bool {
	l := &s.schedule
	return l.refusals >= leastRefusals && hooks.Mono < l.refusedAt+retryWindow && s.rules.Has(semantics.RetryLoops) && s.alone.deadline == 0
}

// busyMicros is about the CPU time of a step that has had too many operations.
const busyMicros = 3000

// busy implements hooks.Busy.
func (s *system) busy(until int64) int64 {
	l := &s.schedule
	s.alone.linger.work += busyWork
	l.computed += busyMicros
	if hooks.Mono > l.busyUntil+burstTime {
		l.busySince = hooks.Mono
	}
	busy := hooks.Mono - l.busySince
	if busy > loopPatience {
		s.reportLoop()
	}
	switch {
	case busy > retryPatience && s.retries():
		until += min((busy-retryPatience)/4, longestRetrySleep)
	case busy > loopPatience:
		until += min((busy-loopPatience)/4, longestLoopSleep)
	}
	l.busyUntil = max(l.busyUntil, until)
	return until
}

// reportLoop tells the simulator where the running goroutine is, once.
func (s *system) reportLoop() {
	if !s.schedule.loopReported {
		s.schedule.loopReported = true
		pcs := s.stalls.pcs[:]
		s.emit(&wire.Message{Kind: wire.Loop, Name: s.place(pcs[:hooks.Runtime.Callers(pcs)]...), Data: stacks(false)})
	}
}
