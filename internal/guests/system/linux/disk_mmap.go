//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

func (s *system) initMappings() {
	s.sendStores, s.findsTouched = s.flushDisk, findsTouchedPages()
	s.calls[syscall.SYS_MMAP] = s.mmap
	s.onAddresses(syscall.SYS_MUNMAP, s.munmap)
	s.onAddresses(syscall.SYS_MSYNC, s.msync)
	s.onAddresses(syscall.SYS_MPROTECT, s.mprotect)
	s.onAddresses(syscall.SYS_MADVISE, s.madvise)
	s.onAddresses(syscall.SYS_MREMAP, s.mremap)
}

// maxMapping is the size of the address space.
const maxMapping = 1 << 47

// wholePages rounds a length up to the pages of the real system.
func wholePages(length int) int {
	size := syscall.Getpagesize()
	return (length + size - 1) / size * size
}

// onAddresses registers a call that begins with an address and a length. It reaches only the program's own
// mappings, never Go's heap.
func (s *system) onAddresses(trap int, h func(c *call, length int) (int, errno)) {
	s.calls[trap] = func(c *call) (int, errno) {
		addr, length := c.int(0), c.int(1)
		if wholePages(addr) != addr || uint(length) > maxMapping {
			return 0, syscall.EINVAL
		}
		return h(c, wholePages(length))
	}
}

func (s *system) mmap(c *call) (int, errno) {
	const hugePage, mapSync = 2 << 20, 0x80000
	addr := c.Args[0]
	length := c.int(1)
	prot := c.int32(2)
	flags := c.int32(3)
	fd := c.fd(4)
	offset := c.int(5)
	m := &mapping{
		length:  wholePages(length),
		off:     offset,
		shared:  flags&syscall.MAP_SHARED != 0,
		written: prot&syscall.PROT_WRITE != 0,
	}
	switch {
	case length <= 0 || m.off < 0 || wholePages(m.off) != m.off || flags&syscall.MAP_TYPE == 0:
		return 0, syscall.EINVAL
	case length > maxMapping || m.off > maxMapping:
		return 0, syscall.ENOMEM
	case flags&(syscall.MAP_ANON|mapSync) == mapSync: // the disk is no persistent memory
		return 0, syscall.EOPNOTSUPP
	case flags&syscall.MAP_ANON == 0:
		if e := s.findMapped(m, fd); e != 0 {
			return 0, e
		}
	}
	if m.node != nil { // writes to the file are copied into it
		prot = syscall.PROT_READ | syscall.PROT_WRITE
	}
	how := uintptr(syscall.MAP_PRIVATE | syscall.MAP_ANON | syscall.MAP_NORESERVE)
	if flags&(syscall.MAP_FIXED|mapFixedNoReplace) != 0 {
		if e := s.vacate(addr, m.length, flags); e != 0 {
			return 0, e
		}
		m.at, how = addr, how|syscall.MAP_FIXED
	}
	at, _, e := hooks.Runtime.Syscall(syscall.SYS_MMAP, m.at, uintptr(m.length), uintptr(prot), how, ^uintptr(0), 0)
	if e != 0 {
		return 0, errno(e)
	}
	m.at = at
	if m.length >= hugePage {
		m.real(syscall.SYS_MADVISE, syscall.MADV_NOHUGEPAGE)
	}
	if m.node != nil {
		s.writeBack(m.node, m.off, m.off+m.length)
		m.load(m.off)
	}
	s.addMapping(m)
	s.announceStores(m)
	return int(at), 0
}

const mapFixedNoReplace = 0x100000

// vacate forgets the mappings that one at a fixed address replaces. It must lie within them: what else is
// free differs from run to run.
func (s *system) vacate(at uintptr, length, flags int) errno {
	if wholePages(int(at)) != int(at) {
		return syscall.EINVAL
	}
	within, covered := s.mappingsIn(at, length)
	switch {
	case covered > 0 && flags&mapFixedNoReplace != 0:
		return syscall.EEXIST
	case covered < length:
		_, e := s.refuse("mmap at a fixed address outside the program's own mappings", syscall.EINVAL)
		return e
	}
	for _, m := range within {
		s.dropMapping(m)
	}
	return 0
}

// findMapped sets the file of a new mapping. /dev/zero is none.
func (s *system) findMapped(m *mapping, fd int) errno {
	d := s.description(fd)
	if d == nil || d.flags&openPath != 0 {
		return syscall.EBADF
	}
	f, ok := d.resource.(*openFile)
	switch v, isDevice := d.resource.(device); {
	case isDevice && v.kind == devZero:
		return 0
	case !ok || f.node.isDir():
		return syscall.ENODEV
	}
	m.node, m.mayWrite = f.node, !m.shared || f.writable()
	if !f.readable() || m.written && !m.mayWrite {
		return syscall.EACCES
	}
	return 0
}

// real makes a real system call on the memory of a mapping.
func (m *mapping) real(trap uintptr, arg int) errno {
	_, _, e := hooks.Runtime.Syscall(trap, m.at, uintptr(m.length), uintptr(arg), 0, 0, 0)
	return errno(e)
}

func (s *system) munmap(c *call, length int) (int, errno) {
	addr := c.Args[0]
	if length == 0 {
		return 0, syscall.EINVAL
	}
	s.unmap(addr, length)
	return 0, 0
}

func (s *system) unmap(at uintptr, length int) {
	within, _ := s.mappingsIn(at, length)
	for _, m := range within {
		s.dropMapping(m)
		m.real(syscall.SYS_MUNMAP, 0)
	}
}

// msync syncs the whole file. It splits no mapping, as programs call it often and on ever new ranges.
func (s *system) msync(c *call, length int) (int, errno) {
	const both = syscall.MS_SYNC | syscall.MS_ASYNC
	addr, flags := c.Args[0], c.int32(2)
	if flags&^(both|syscall.MS_INVALIDATE) != 0 || flags&both == both {
		return 0, syscall.EINVAL
	}
	for at, end := addr, addr+uintptr(length); at < end; {
		m := s.mappingAt(at)
		if m == nil {
			return 0, syscall.ENOMEM
		}
		s.collect(m, m.off+int(at-m.at), m.off+int(end-m.at))
		at = m.end()
		if m.node != nil && m.shared && flags&syscall.MS_SYNC != 0 {
			if e := s.awaitSync(m.node.number, wire.DataOnly); e != 0 {
				return 0, e
			}
		}
	}
	return 0, 0
}

func (s *system) mprotect(c *call, length int) (int, errno) {
	addr, prot := c.Args[0], c.int32(2)
	within, covered := s.mappingsIn(addr, length)
	if covered < length {
		return 0, syscall.ENOMEM
	}
	for _, m := range within {
		switch {
		case m.node == nil:
			if e := m.real(syscall.SYS_MPROTECT, prot); e != 0 {
				return 0, e
			}
		case prot&syscall.PROT_WRITE == 0:
		case !m.mayWrite:
			return 0, syscall.EACCES
		default:
			m.written = true
			if !m.shared { // it no longer follows the writes to the file
				m.node.mappings = withoutMapping(m.node.mappings, m)
			}
			s.announceStores(m)
		}
	}
	return 0, 0
}

// madvise follows only MADV_DONTNEED, which takes back the stores to a private mapping. It refuses MADV_REMOVE,
// after which a program would expect zeros.
func (s *system) madvise(c *call, length int) (int, errno) {
	addr, advice := c.Args[0], c.int32(2)
	if advice == syscall.MADV_REMOVE && s.rules.Has(semantics.MadviseRemove) {
		return s.refuse("MADV_REMOVE", syscall.EOPNOTSUPP)
	}
	if m := s.mappingAt(addr); advice != syscall.MADV_DONTNEED || m == nil || m.shared {
		return 0, 0
	}
	within, _ := s.mappingsIn(addr, length)
	for _, m := range within {
		if m.shared {
			continue
		}
		m.real(syscall.SYS_MADVISE, syscall.MADV_DONTNEED)
		if m.node != nil {
			m.load(m.off)
		}
	}
	return 0, 0
}

// mremap grows a mapping only if it may move: whether there is room behind it differs from run to run.
func (s *system) mremap(c *call, length int) (int, errno) {
	const mayMove = 1
	at := c.Args[0]
	wanted := wholePages(c.int(2))
	flags := c.int32(3)
	if flags&^mayMove != 0 {
		return s.refuse("mremap with a flag other than MREMAP_MAYMOVE", syscall.EINVAL)
	}
	within, covered := s.mappingsIn(at, length)
	switch {
	case length == 0 || wanted <= 0:
		return 0, syscall.EINVAL
	case covered < length || wanted > length && !areOne(within):
		return 0, syscall.EFAULT
	case wanted <= length:
		s.unmap(at+uintptr(wanted), length-wanted)
		return int(at), 0
	case flags != mayMove:
		return 0, syscall.ENOMEM
	}
	m := s.mappingAt(at)
	if m.node != nil {
		s.writeBack(m.node, m.off+length, m.off+wanted)
	}
	for _, part := range withoutMapping(within, m) {
		m.length, part.length = m.length+part.length, 0
		s.dropMapping(part)
	}
	at, _, e := hooks.Runtime.Syscall(syscall.SYS_MREMAP, at, uintptr(length), uintptr(wanted), mayMove, 0, 0)
	if e != 0 {
		return 0, errno(e)
	}
	m.at, m.length = at, wanted
	if m.node != nil {
		m.load(m.off + length)
	}
	return int(at), 0
}

// areOne reports whether adjacent mappings differ only in their range, as after mprotect or madvise on a part of one.
func areOne(parts []*mapping) bool {
	a := parts[0]
	for _, b := range parts[1:] {
		if a.node != b.node || a.shared != b.shared ||
			a.node != nil && (a.mayWrite != b.mayWrite || a.written != b.written || b.off-a.off != int(b.at-a.at)) {
			return false
		}
	}
	return true
}
