//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/semantics"
)

const noLimit = ^uint64(0)

// limits are those of a Go guest, and those with which a native program starts.
type limits struct {
	openFiles, fileSize syscall.Rlimit
	mostFiles           uint64 // for the hard RLIMIT_NOFILE; root can raise that, unless the test has set it
}

func (s *system) initLimits() {
	s.calls[syscall.SYS_GETRLIMIT] = func(c *call) (int, errno) { return 0, s.prlimit(c.int(0), nil, c.pointer(1)) }
	s.calls[syscall.SYS_SETRLIMIT] = func(c *call) (int, errno) { return 0, s.prlimit(c.int(0), c.pointer(1), nil) }
	s.calls[syscall.SYS_PRLIMIT64] = func(c *call) (int, errno) {
		id := c.int32(0)
		resource := c.int(1)
		newLimit := c.pointer(2)
		oldLimit := c.pointer(3)
		if s.lacksProcess(id) {
			return 0, syscall.ESRCH
		}
		return 0, s.prlimit(resource, newLimit, oldLimit)
	}
}

// bootLimits takes the test's limit on descriptors; 0 is none.
func (s *system) bootLimits(most uint64) {
	first := cmp.Or(most, maxDescriptors)
	s.limits = limits{
		openFiles: syscall.Rlimit{Cur: first, Max: first},
		fileSize:  syscall.Rlimit{Cur: noLimit, Max: noLimit},
		mostFiles: cmp.Or(most, noLimit),
	}
	s.enforce(syscall.RLIMIT_NOFILE, first)
	s.enforce(syscall.RLIMIT_FSIZE, noLimit)
}

// enforce gives the process a soft limit, if it is about files.
func (t *descriptors) enforce(resource int, soft uint64) {
	switch resource {
	case syscall.RLIMIT_NOFILE:
		t.limit = int(min(soft, maxDescriptors))
	case syscall.RLIMIT_FSIZE:
		t.sizeLimit = int(min(soft, maxFileSize))
	}
}

// prlimit knows only the limits about files. Go's runtime takes its memory and threads from the real machine.
func (s *system) prlimit(resource int, set, get unsafe.Pointer) errno {
	kept, most := &syscall.Rlimit{Cur: noLimit, Max: noLimit}, noLimit
	switch resource {
	case syscall.RLIMIT_NOFILE:
		kept, most = &s.limits.openFiles, s.limits.mostFiles
	case syscall.RLIMIT_FSIZE:
		kept = &s.limits.fileSize
	}
	old := *kept
	switch l := (*syscall.Rlimit)(set); {
	case l == nil || !s.rules.Has(semantics.ResourceLimits):
	case l.Cur > l.Max:
		return syscall.EINVAL
	case l.Max > most:
		return syscall.EPERM
	default:
		*kept = *l
		s.enforce(resource, l.Cur)
	}
	if get != nil {
		*(*syscall.Rlimit)(get) = old
	}
	return 0
}

// outOfDescriptors comes before a call does what it could not undo. Linux reserves the descriptor first.
func (s *system) outOfDescriptors() bool {
	return s.rules.Has(semantics.ResourceLimits) && len(s.table) >= s.limit && !slices.Contains(s.table[:s.limit], nil)
}
