//go:build linux && (amd64 || arm64)

package linux

import (
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// observed implements hooks.Observed.
func (s *system) observed(event []byte) {
	if hooks.Runtime.Hide != nil {
		defer hide()()
	}
	s.emit(&wire.Message{Kind: wire.Observed, Time: hooks.Mono, Data: event[:min(len(event), wire.MaxData)]})
}

// pollPatience is for how long a guest must have been busy to count as one that polls, and not as one that computes.
const pollPatience = 20e6

// reportState ends a step. It reads nothing while a goroutine is held up where it would not wait by itself, since
// that may be in the middle of a change.
func (s *system) reportState() {
	l := &s.schedule
	if hooks.State == nil || len(s.syncs) > 0 || l.stalledUntil > hooks.Mono {
		return
	}
	busy := l.busyUntil > hooks.Mono
	if busy && hooks.Mono < l.busySince+pollPatience {
		return
	}
	if event := hooks.State(busy); event != nil {
		s.observed(event)
	}
}

// send is mailbox.send, and puts a summary before a message that ends the process.
func (s *system) send(m *wire.Message) {
	switch m.Kind {
	case wire.Exit, wire.Deadlock, wire.Overdue, wire.Race:
		s.summarize()
	}
	s.mailbox.send(m)
}

// dying implements hooks.Dying.
func (s *system) dying() {
	s.flushDisk()
	s.summarize()
}

// summarize reports the schedule of a test binary.
func (s *system) summarize() {
	a := &s.alone
	if a.deadline == 0 || s.native != nil {
		return
	}
	summary := wire.RunSummary{Schedule: hooks.Schedule, Printed: a.prints.used, Exhausted: a.prints.exhausted()}
	if s.raced() { // the run ends at the next system call, which may be a print
		summary.Schedule = a.beforeRace
	}
	s.emit(summary.Message())
}
