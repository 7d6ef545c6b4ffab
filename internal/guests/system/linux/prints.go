//go:build linux && (amd64 || arm64)

package linux

import "distsim/internal/guests/system/hooks"

// prints is the state of a test binary whose prints take no time, stall or random number.
type prints struct {
	free       bool
	used       bool // a line of the program has had a free operation
	operations int  // in this window
	windowEnds int64
}

// After freeOperations within freeWindow no print is free anymore, or a loop that only prints would never end.
const freeOperations, freeWindow = 100_000, 100e6

func (p *prints) exhausted() bool { return p.operations >= freeOperations }

// freePrint implements hooks.FreePrint. The operations of the program's String methods, writers and handlers are not free.
func (s *system) freePrint() bool {
	p := &s.alone.prints
	if p.exhausted() {
		return false
	}
	pcs := s.stalls.pcs[:hooks.Runtime.Callers(s.stalls.pcs[:])]
	if s.source.search(pcs, inPrint) != nil {
		return false
	}
	if hooks.Mono >= p.windowEnds {
		p.operations = 0
		p.windowEnds = hooks.Mono + freeWindow
	}
	p.operations++
	p.used = p.used || s.source.first(pcs) != nil
	return true
}

// beginsPrint reports whether a file calls hooks.Runtime.Print.
func beginsPrint(file string) bool {
	switch file {
	case "log/log.go", "log/slog/logger.go", "testing/testing.go", "syscall/env_unix.go", "internal/fmtsort/sort.go",
		"os/file.go", "sync/pool.go", "time/zoneinfo.go":
		return true
	}
	return false
}

// isFree reports whether the running system call belongs to a free print or to an observer.
func isFree() bool { return hooks.Leaks && hooks.Runtime.Free != nil && hooks.Runtime.Free() }
