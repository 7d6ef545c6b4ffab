//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"sync/atomic"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// alone is the state of a guest that is the only node of its world, as a test binary is.
type alone struct {
	dir      string
	deadline int64 // 0: the guest is not alone

	errorMark string // precedes each line of t.Error and the like

	switchCost, seed uint64
	schedule         uint64 // hooks.Schedule at the last charge
	beforeRace       uint64 // likewise, at the last one before a data race
	calls            uint64 // see chargeCall
	computed         int64  // in this time slice
	sliceEnds        int64  // at the latest, as a very short timer is then due; 0: none is

	ahead int // by so many steps of the simulator; see advance

	late, sleeps uint64 // the most by which a sleep ends late, and how many there were
	shortWaits   int    // see pace
	records      bool   // see point
	linger       linger
	prints       prints

	forwards    []forward
	connections []*stream // see track
	ownSockets  []string  // the abstract names that it has bound
}

func (s *system) aloneEvent(m *wire.Message) {
	o := m.AloneOptions()
	s.alone = alone{
		dir: o.Dir, deadline: o.Deadline, errorMark: o.ErrorMark, switchCost: uint64(o.SwitchCost),
		seed: hooks.Runtime.Random(), late: uint64(o.Late), records: o.Points, linger: linger{wanted: o.Linger},
	}
	hooks.KeepFinalizers = o.Linger
	hooks.Pace = s.alone.pace
	if s.alone.late > 0 {
		hooks.Late = s.alone.lateness
	}
	if s.alone.records {
		hooks.Record = s.recordOp
	}
	if o.FreePrints {
		s.alone.prints.free = true
		hooks.FreePrint = s.freePrint
	}
	if o.Observed {
		hooks.Observed = s.observed
		hooks.ObservedDetail = o.Detail
	}
	s.beforeSync()
}

// lateness implements hooks.Late.
func (a *alone) lateness() int64 {
	a.sleeps++
	return int64(scramble(^a.seed, a.sleeps) % a.late)
}

// After exactWaits timers, sleeps and ticks that are shorter than shortestWait, each further one takes that long.
const exactWaits, shortestWait = 1000, 100e3

// pace implements hooks.Pace. A real machine cannot wake a program every microsecond either, and a ticker then drops
// ticks. Otherwise each virtual second of such polling would cost seconds of CPU time.
func (a *alone) pace(when int64) int64 {
	due := when <= hooks.Mono
	if a.prints.free && when < hooks.Mono { // firing a ticker can move the clock past its next tick
		due = when <= hooks.Mono-hooks.ClockLead
	}
	if due || when >= hooks.Mono+shortestWait {
		return when
	}
	a.shortWaits++
	if a.shortWaits > exactWaits {
		return hooks.Mono + shortestWait
	}
	if when < hooks.Mono+timeSlice && (a.sliceEnds == 0 || when < a.sliceEnds) {
		a.sliceEnds = when // or a whole request could beat a timeout of nanoseconds
	}
	return when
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
		return s.waiting > 0 && (len(s.syncs) > 0 || s.awaitsServer())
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

// maxAhead is after how many steps the simulator sees a guest's output and work.
const maxAhead = 256

// advance moves the clock to the next timer if nothing can happen before that, and reports whether it has. This saves
// a switch to the simulator's process and back, which takes longer than most steps, and milliseconds on a busy machine.
func (s *system) advance(next int64) bool {
	a := &s.alone
	if a.deadline == 0 || next == 0 || a.ahead >= maxAhead || len(s.syncs)+len(s.net.remote) > 0 {
		a.ahead = 0
		return false
	}
	a.ahead++
	hooks.Mono = max(hooks.Mono, next)
	atomic.AddUint32(&s.box.Waits, 1)
	return true
}

// beforeSync sets the functions of the scheduling points.
func (s *system) beforeSync() {
	hooks.Atomic, hooks.Spawned = nil, nil
	if s.alone.deadline != 0 || s.stalls.atomics {
		hooks.Atomic, hooks.Spawned = s.atomic, s.spawned
	}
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
	a.linger.work++
	if a.schedule != hooks.Schedule {
		a.schedule = hooks.Schedule
		a.charge(scramble(a.seed, a.schedule) % a.switchCost)
		if !s.raced() {
			a.beforeRace = a.schedule
		}
	}
	if a.sliceEnds != 0 && hooks.Mono >= a.sliceEnds {
		a.computed, a.sliceEnds = timeSlice, 0
	}
	if a.computed >= timeSlice {
		hooks.Runtime.Park(hooks.Mono)
		a.computed = 0
	}
	if len(s.stalls.inForce) > 0 {
		s.stall()
	}
}

// callCost is how many switches between goroutines a system call is worth.
const callCost = 10

// chargeCall charges a seeded cost for a system call. Programs take it for granted that working with files takes
// time, as when they name a file after the current millisecond.
func (a *alone) chargeCall() {
	switch {
	case a.switchCost == 0:
	case a.prints.free: // the call's time must not precede a reading of time.Now
		a.calls++
		a.charge(hooks.ClockLead + scramble(a.seed, a.calls)%(callCost*a.switchCost))
	default:
		a.charge(scramble(a.seed, uint64(hooks.Mono)) % (callCost * a.switchCost))
	}
}

func (a *alone) charge(cost uint64) {
	hooks.Mono += int64(cost)
	a.computed += int64(cost)
}

// denseVisits is how many visits of a line have the usual chance of a delay.
const denseVisits = 32

// spares reports whether a visit is exempt from a delay. The chance of one falls as 1/visit, or the delays in a long
// loop would add up to a test's timeouts: a line has about 70 in 1,000 visits, and 180 in a million.
func (a *alone) spares(visit, random uint64) bool {
	return a.deadline != 0 && scramble(random, visit)%visit >= denseVisits
}

// markError precedes a write to the standard output. Package testing prints errors like logs, so only the stack
// tells them apart.
func (s *system) markError() {
	if s.alone.errorMark == "" {
		return
	}
	var pcs [32]uintptr
	for _, pc := range pcs[:hooks.Runtime.Callers(pcs[:])] {
		switch runtime.FuncForPC(pc - 1).Name() {
		case "runtime.Goexit": // deferred calls run on top of t.Fatal
			return
		case "testing.(*common).Error", "testing.(*common).Errorf",
			"testing.(*common).Fatal", "testing.(*common).Fatalf":
			s.recordOp(hooks.OpError)
			s.emit(&wire.Message{Kind: wire.Log, ID: int64(devStdout), Data: []byte(s.alone.errorMark)})
			return
		}
	}
}
