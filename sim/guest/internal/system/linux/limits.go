//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"
)

const noLimit = ^uint64(0)

// openFiles is RLIMIT_NOFILE: that of a Go guest, and the one with which a native program starts.
type openFiles struct {
	syscall.Rlimit
	ceiling uint64 // for the hard limit; root can raise that, unless the test has set it
}

func (s *system) initLimits() {
	s.calls[syscall.SYS_GETRLIMIT] = func(c *call) (int, errno) { return 0, s.prlimit(c.int(0), nil, c.pointer(1)) }
	s.calls[syscall.SYS_SETRLIMIT] = func(c *call) (int, errno) { return 0, s.prlimit(c.int(0), c.pointer(1), nil) }
	s.calls[syscall.SYS_PRLIMIT64] = func(c *call) (int, errno) { return 0, s.prlimit(c.int(1), c.pointer(2), c.pointer(3)) }
}

// bootLimits takes the test's limit on descriptors; 0 is none.
func (s *system) bootLimits(most uint64) {
	s.openFiles = openFiles{syscall.Rlimit{Cur: maxDescriptors, Max: maxDescriptors}, noLimit}
	if most > 0 {
		s.openFiles = openFiles{syscall.Rlimit{Cur: most, Max: most}, most}
	}
	s.limit = descriptorLimit(s.openFiles.Cur)
}

func descriptorLimit(soft uint64) int { return int(min(soft, maxDescriptors)) }

// prlimit knows only the limit on descriptors. Go's runtime takes its memory from the real machine.
func (s *system) prlimit(resource int, set, get unsafe.Pointer) errno {
	old := syscall.Rlimit{Cur: noLimit, Max: noLimit}
	if resource == syscall.RLIMIT_NOFILE {
		old = s.openFiles.Rlimit
	}
	switch l := (*syscall.Rlimit)(set); {
	case l == nil || resource != syscall.RLIMIT_NOFILE || s.legacy:
	case l.Cur > l.Max:
		return syscall.EINVAL
	case l.Max > s.openFiles.ceiling:
		return syscall.EPERM
	default:
		s.openFiles.Rlimit, s.limit = *l, descriptorLimit(l.Cur)
	}
	if get != nil {
		*(*syscall.Rlimit)(get) = old
	}
	return 0
}

// outOfDescriptors comes before a call does what it could not undo. Linux reserves the descriptor first.
func (s *system) outOfDescriptors() bool {
	return !s.legacy && len(s.table) >= s.limit && !slices.Contains(s.table[:s.limit], nil)
}
