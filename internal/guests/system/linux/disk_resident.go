//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// Programs map gigabytes of sparse files. A page that the real machine has not had to provide holds no
// store, so it need not be compared. That saves only time, and changes no run.

// These are not on a stack, which could move during a real system call.
var (
	realMachine syscall.Sysinfo_t
	residency   [16 << 10]byte // one for each page; see mincore(2)
)

// findsTouchedPages reports whether all pages that were ever touched are resident: the real machine has no swap.
func findsTouchedPages() bool {
	_, _, e := hooks.Runtime.Syscall(syscall.SYS_SYSINFO, uintptr(unsafe.Pointer(&realMachine)), 0, 0, 0, 0, 0)
	return e == 0 && realMachine.Totalram > 0 && realMachine.Totalswap == 0
}

// eachTouched passes on the parts of a range of the file that may have been touched in a mapping, in order.
func (s *system) eachTouched(m *mapping, from, to int, visit func(from, to int)) {
	const worthwhile = 256 << 10
	if !s.findsTouched || to-from < worthwhile {
		visit(from, to)
		return
	}
	page := syscall.Getpagesize()
	for off := from - from%page; off < to; off += len(residency) * page {
		size := min(to-off, len(residency)*page)
		addr, vec := m.at+uintptr(off-m.off), uintptr(unsafe.Pointer(&residency))
		if _, _, e := hooks.Runtime.Syscall(syscall.SYS_MINCORE, addr, uintptr(size), vec, 0, 0, 0); e != 0 {
			visit(max(off, from), off+size)
			continue
		}
		pages := residency[:wholePages(size)/page]
		for i := 0; i < len(pages); i++ {
			if rest := pages[i:]; i%512 == 0 && len(rest) >= 512 && string(rest[:512]) == string(zeroPage[:512]) {
				i += 511
			} else if rest[0]&1 != 0 {
				visit(max(off+i*page, from), min(off+(i+1)*page, to))
			}
		}
	}
}
