//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/tracee"
)

const readWrite = unix.PROT_READ | unix.PROT_WRITE

func (t *thread) mmap(a args) int64 {
	addr := a[0]
	length := a[1]
	prot := a[2]
	flags := a[3]
	fd := a.int(4)
	offset := a[5]
	size := roundUp(length)
	require(length != 0 && offset%page == 0 && flags&unix.MAP_TYPE != 0, syscall.EINVAL)
	require(length < stubAt && flags&unix.MAP_HUGETLB == 0, syscall.ENOMEM)
	r := region{prot: prot & (readWrite | unix.PROT_EXEC), shared: flags&unix.MAP_SHARED != 0}
	stores := false
	if flags&unix.MAP_ANON == 0 {
		var e errno
		r.file, r.name, stores, e = t.k.kernel.Mappable(fd, r.shared, r.prot&unix.PROT_WRITE != 0)
		require(e == 0, e)
		// With MAP_SYNC, databases would take the disk for persistent memory, and not sync.
		require(flags&unix.MAP_SYNC == 0, syscall.EOPNOTSUPP)
		require(offset < stubAt, syscall.EOVERFLOW)
		r.off, r.readOnly = offset, r.file != linux.File{} && !stores
	}
	r.from = t.p.space.choose(addr, size, flags)
	r.to = r.from + size
	require(t.p.mayGrow(r.from, r.to, 0), syscall.ENOMEM)
	o := t.place(r)
	if stores {
		o.mirror.TakeStores()
	}
	return int64(r.from)
}

// choose returns the address of a new mapping.
func (m *space) choose(hint, size, flags uint64) uint64 {
	switch {
	case flags&(unix.MAP_FIXED|unix.MAP_FIXED_NOREPLACE) != 0:
		require(hint%page == 0, syscall.EINVAL)
		require(usable(hint, size), syscall.ENOMEM)
		require(flags&unix.MAP_FIXED_NOREPLACE == 0 || m.isFree(hint, size), syscall.EEXIST)
		return hint
	case m.isFree(roundDown(hint), size):
		return roundDown(hint)
	case flags&unix.MAP_32BIT != 0:
		return m.find(size, 1<<31)
	}
	return m.find(size, mappingsTop)
}

// place maps a region, and returns its object.
func (t *thread) place(r region) *object {
	k, size := t.k, r.to-r.from
	require(usable(r.from, size), syscall.ENOMEM)
	flags := uint64(unix.MAP_PRIVATE)
	fd := uint64(tracee.SharedFD)
	off := r.off
	switch host := hostFileOf(r.file); {
	case r.object != nil:
	case host != nil:
		r.shared, fd = false, t.open(host)
		off += uint64(host.offset)
		host.countMapping(size, r.prot)
	case r.file != linux.File{}:
		r.object = k.objectOf(r.file, r.off+size)
	case r.shared:
		r.object = k.newObject(r.off + size)
	default:
		flags |= unix.MAP_ANON
	}
	if r.object != nil {
		off += r.object.off
	}
	if r.shared {
		flags = unix.MAP_SHARED
	}
	if r.shared && r.readOnly {
		fd = tracee.ReadOnlyFD
	}
	t.mustInject(unix.SYS_MMAP, args{r.from, size, r.prot, flags | unix.MAP_FIXED | unix.MAP_NORESERVE, fd, off})
	t.record(r.from, r.to, r)
	if r.file != (linux.File{}) && !r.shared && r.prot&unix.PROT_EXEC != 0 {
		t.trapRandom(&r)
	}
	return r.object
}

// growStack extends the first thread's stack to the limit of the process. dlopen needs MAP_GROWSDOWN to make it
// executable; a guard page keeps it from growing to the limit of the real machine.
func (t *thread) growStack(r region) {
	const largest, flags = 1 << 30, unix.MAP_PRIVATE | unix.MAP_ANON | unix.MAP_FIXED | unix.MAP_NORESERVE
	from := stackTop - roundUp(min(max(t.p.limits[unix.RLIMIT_STACK].Cur, stackSize), largest))
	if guard := from - page; from < r.from && t.p.space.isFree(guard, r.from-guard) {
		t.mustInject(unix.SYS_MMAP, args{guard, page, unix.PROT_NONE, flags})
		t.mustInject(unix.SYS_MMAP, args{from, r.from - from, r.prot, flags | unix.MAP_GROWSDOWN})
		r.from = from
		t.record(r.from, r.to, r)
	}
}

// record follows a real change of the address space.
func (t *thread) record(from, to uint64, now ...region) {
	if t.p.space.replace(from, to, now...) {
		t.k.freeUnused()
	}
}

// open returns a real descriptor of the process, for reading. It keeps only the latest.
func (t *thread) open(f *hostFile) uint64 {
	p := t.p
	f.use()
	if p.opened != f {
		t.k.cache.DependOn(bytesOf(&f.version))
		if p.opened != nil {
			t.inject(unix.SYS_CLOSE, args{p.openedAs})
		}
		t.write(stubData, []byte(f.real+"\x00"))
		fd := t.inject(unix.SYS_OPEN, args{stubData, unix.O_RDONLY})
		if fd < 0 {
			f.unreadable(errno(-fd))
		}
		p.opened, p.openedAs = f, uint64(fd)
	}
	return p.openedAs
}

func (t *thread) munmap(a args) int64 {
	addr, length := a[0], a[1]
	require(addr%page == 0 && length != 0 && addr <= stubAt && length <= stubAt-addr, syscall.EINVAL)
	t.mustInject(unix.SYS_MUNMAP, a)
	t.record(addr, addr+roundUp(length))
	return 0
}

func (t *thread) mremap(a args) int64 {
	const moves = unix.MREMAP_MAYMOVE | unix.MREMAP_FIXED
	oldAddress := a[0]
	oldSize := roundUp(a[1])
	newSize := roundUp(a[2])
	flags := uint64(uint32(a[3]))
	newAddress := a[4]
	m := t.p.space
	require(oldAddress%page == 0 && oldSize != 0 && newSize != 0 && flags != unix.MREMAP_FIXED, syscall.EINVAL)
	require(m.at(oldAddress) != nil && usable(oldAddress, oldSize), syscall.EFAULT)
	r := m.at(oldAddress).part(oldAddress, oldAddress+newSize)
	to := oldAddress
	switch {
	case flags&^moves != 0:
		return t.unsupported("mremap with MREMAP_DONTUNMAP", syscall.EINVAL)
	case r.object != nil && newSize > r.object.size-r.off:
		return t.unsupported("mremap beyond the end of shared memory", syscall.ENOMEM)
	case flags == moves:
		to = m.choose(newAddress, newSize, unix.MAP_FIXED)
	case newSize <= oldSize || m.isFree(oldAddress+oldSize, newSize-oldSize):
		flags = 0 // in place
	default:
		require(flags != 0, syscall.ENOMEM)
		to, flags = m.find(newSize, mappingsTop), moves
	}
	freed := oldSize
	if to == oldAddress { // then the new range replaces the old
		freed = 0
	}
	require(t.p.mayGrow(to, to+newSize, freed), syscall.ENOMEM)
	result := t.inject(unix.SYS_MREMAP, args{oldAddress, oldSize, newSize, flags, to})
	if result == failure(syscall.ENOMEM) {
		t.k.must("mremap", syscall.ENOMEM)
	}
	if result > 0 {
		r.from, r.to = to, to+newSize
		m.replace(oldAddress, oldAddress+oldSize)
		t.record(r.from, r.to, r)
	}
	return result
}

// brk returns the old end if it fails, and no error; see the notes of brk(2).
func (t *thread) brk(a args) int64 {
	addr := a[0]
	m := t.p.space
	switch old, end := roundUp(m.heapEnd), roundUp(addr); {
	case addr < heapAt || addr > mappingsTop || end > old && !(m.isFree(old, end-old) && t.p.mayGrow(old, end, 0)):
		return int64(m.heapEnd)
	case end < old:
		t.munmap(args{end, old - end})
	case end > old:
		t.place(region{from: old, to: end, prot: readWrite, name: "[heap]"})
	}
	m.heapEnd = addr
	return int64(addr)
}

// mapped returns the regions of a range, and fails the call if that has a gap.
func (t *thread) mapped(addr, length uint64) []region {
	require(addr%page == 0, syscall.EINVAL)
	require(t.p.space.isMapped(addr, length), syscall.ENOMEM)
	return t.p.space.overlap(addr, addr+length)
}

// madvise passes on what changes the meaning of memory; the seccomp filter does that for MADV_DONTNEED.
// Whether MADV_FREE clears a page would depend on the load.
func (t *thread) madvise(a args) int64 {
	addr := a[0]
	length := a[1]
	advice := a.int(2)
	t.mapped(addr, length)
	switch advice {
	case unix.MADV_FREE:
		return failure(syscall.EINVAL)
	case unix.MADV_REMOVE:
		return t.unsupported("MADV_REMOVE", syscall.EOPNOTSUPP)
	case unix.MADV_WIPEONFORK, unix.MADV_KEEPONFORK:
		return t.inject(unix.SYS_MADVISE, a)
	}
	require(uint32(advice) <= unix.MADV_POPULATE_WRITE, syscall.EINVAL)
	return 0
}

func (t *thread) msync(a args) int64 {
	const both = unix.MS_SYNC | unix.MS_ASYNC
	addr := a[0]
	length := a[1]
	flags := a.int(2)
	require(flags&^(both|unix.MS_INVALIDATE) == 0 && flags&both != both, syscall.EINVAL)
	for _, r := range slices.Clone(t.mapped(addr, length)) {
		// A mapping may be gone after the wait for an earlier one.
		if r.shared && r.file != (linux.File{}) && flags&unix.MS_SYNC != 0 && t.p.space.holds(r.object) {
			r = r.part(max(r.from, addr), min(r.to, roundUp(addr+length)))
			e := r.file.Sync(int(r.off), int(r.off+r.to-r.from))
			require(e == 0, e)
		}
	}
	return 0
}

// mincore has every page resident.
func (t *thread) mincore(a args) int64 {
	addr := a[0]
	length := a[1]
	vec := a[2]
	t.mapped(addr, length)
	t.write(vec, bytes.Repeat([]byte{1}, int(min(roundUp(length)/page, maxTransfer))))
	return 0
}
