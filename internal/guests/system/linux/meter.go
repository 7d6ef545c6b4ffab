//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// A meter compares a Go guest's real CPU time with its virtual time. Only a rerun with wire.Meter has one.
type meter struct {
	mode      int64 // 0: off
	cpu, mono int64 // at the latest reading; 0: there was none
	lag       int64 // the CPU time that virtual time has not caught up with
	total     int64 // of all pauses
	readings  uint64
	yielding  bool
}

const (
	longestLag   = 10e6 // at which a goroutine pauses
	turnOverhead = 5e3  // between two readings is the simulator's own work, and does not count
	ioInterval   = 50e3 // how often a goroutine that yields checks the I/O of the others
)

func (s *system) meterEvent(m *wire.Message) {
	s.meter.mode = m.N
	hooks.Turn = s.measure
}

// realCPU is not on a stack, which could move before the real system has written it.
var realCPU syscall.Timespec

func readCPUClock() int64 {
	const processClock = 2 // CLOCK_PROCESS_CPUTIME_ID
	hooks.Runtime.Syscall(syscall.SYS_CLOCK_GETTIME, processClock, uintptr(unsafe.Pointer(&realCPU)), 0, 0, 0, 0)
	return realCPU.Nano()
}

// read updates the lag. Virtual time makes up only for earlier computing, since a goroutine may compute after a sleep.
func (m *meter) read() {
	cpu := readCPUClock()
	if m.cpu != 0 {
		m.lag = max(m.lag-(hooks.Mono-m.mono), 0)
		m.lag += max(cpu-m.cpu-turnOverhead, 0)
	}
	m.cpu, m.mono = cpu, hooks.Mono
	m.readings++
}

// measure implements hooks.Turn. It pauses the running goroutine if virtual time lags far behind.
func (s *system) measure() {
	m := &s.meter
	if m.mode == 0 || m.total >= wire.MostMetered {
		return
	}
	m.read()
	if m.lag < longestLag {
		return
	}
	lag := m.lag
	m.lag = 0
	m.total += lag
	s.emit(&wire.Message{Kind: wire.Computed, Time: lag})
	if m.mode == wire.MeterCharges {
		hooks.Runtime.Park(hooks.Mono + lag)
	} else {
		s.yieldUntil(hooks.Mono + lag)
	}
}

// yieldUntil lets the other goroutines run until none of them computes or waits for the disk or a server, or until a
// deadline. It does not wait for their timers.
func (s *system) yieldUntil(deadline int64) {
	m := &s.meter
	if m.yielding { // two would wait for each other
		return
	}
	m.yielding = true
	for busy := true; busy && hooks.Mono < deadline; {
		before := m.readings
		wake := hooks.Mono
		if s.mayBeWoken() {
			wake += ioInterval
		}
		hooks.Runtime.Park(wake)
		busy = m.readings != before || s.mayBeWoken()
	}
	m.yielding = false
}
