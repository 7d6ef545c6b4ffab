//go:build linux && (amd64 || arm64)

package linux

import (
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// atomic implements hooks.Atomic. Operations inside the standard library are no scheduling points: how many there
// are can depend on addresses.
func (s *system) atomic(op hooks.Op) (polls bool) {
	polls = s.alone.deadline != 0 && hooks.OpLoad <= op && op <= hooks.OpMapRead
	if !polls && !s.stalls.atomics && !s.alone.records {
		return false
	}
	limit := uintptr(pastAtomic)
	if op > hooks.OpCompareAndSwap {
		limit = pastSync
	}
	l := s.caller(limit)
	if l == nil {
		return false
	}
	if s.stalls.atomics {
		s.visit(l.variant(&l.atomic, wire.AtAtomic), false, 0)
	}
	s.point(op, l, 0, 0)
	return polls
}

// caller returns the line that has made the running operation itself, or nil if the standard library has.
func (s *system) caller(limit uintptr) *line {
	const near = 12 // frames
	pcs := s.stalls.pcs[:near]
	return s.source.search(pcs[:hooks.Runtime.Callers(pcs)], limit)
}

// spawned implements hooks.Spawned.
func (s *system) spawned(child uint64) {
	if !s.stalls.atomics && !s.alone.records {
		return
	}
	if l := s.runningLine(); l != nil {
		s.point(hooks.OpGo, l, 0, int64(child))
		s.visit(l.variant(&l.spawn, wire.AtGo), false, child)
	}
}

// recordOp implements hooks.Record.
func (s *system) recordOp(op hooks.Op) {
	switch {
	case !s.alone.records:
	case op == hooks.OpLock || op == hooks.OpRLock || op == hooks.OpUnlock:
		s.point(op, s.caller(pastLock), 0, 0)
	default:
		s.point(op, s.runningLine(), 0, 0)
	}
}

// point reports a step of a goroutine, or with 0 of the running one. That must not change the run. Nothing
// after a data race belongs to its interleaving.
func (s *system) point(op hooks.Op, l *line, goroutine uint64, n int64) {
	if !s.alone.records || l == nil || s.raced() {
		return
	}
	if goroutine == 0 {
		_, goroutine = hooks.Runtime.Current()
	}
	s.emit(wire.NewPoint(int64(goroutine), uint64(op), l.name, s.origin(l), hooks.Mono, n))
}

// origin names the innermost line of a test file that has led to a line, or else that of the tested module. It
// returns "" if that is the line itself, or if there is none.
func (s *system) origin(l *line) string {
	if l.name == "" || endsWith(l.file, "_test.go") {
		return ""
	}
	pcs := s.stalls.pcs[:hooks.Runtime.Callers(s.stalls.pcs[:])]
	from := s.source.search(pcs, inTest)
	if from == nil {
		from = s.source.search(pcs, inModule)
	}
	if from == nil || from.name == l.name {
		return ""
	}
	return from.name
}
