//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// sharedMemory is one sparse memfd for all memory that processes share. Each maps its first page at PageAt.
type sharedMemory struct {
	fd, readOnly int
	first        *[6]int64
}

// allShared is the rest of it.
var allShared = Range{PageSize, 1<<62 - PageSize}

func (m *Machine) initShared() {
	fd, err := unix.MemfdCreate("distsim-shared", unix.MFD_CLOEXEC)
	m.must("memfd_create", err)
	m.must("ftruncate", unix.Ftruncate(fd, int64(allShared.At+allShared.Size)))
	readOnly, err := unix.Open(descriptorPath(fd), unix.O_RDONLY|unix.O_CLOEXEC, 0)
	m.must("opening /proc/self/fd", err)
	m.shared = sharedMemory{fd: fd, readOnly: readOnly}
	m.shared.first = (*[6]int64)(unsafe.Pointer(&m.View(Range{0, PageSize})[0]))
}

// View maps a range of the shared memory. The caller unmaps it, and changes it only through Store.
func (m *Machine) View(r Range) []byte {
	b, err := unix.Mmap(m.shared.fd, int64(r.At), int(r.Size), readWrite, unix.MAP_SHARED|unix.MAP_NORESERVE)
	m.must("mmap", err)
	return b
}

func (m *Machine) store(off uint64, b []byte) {
	_, err := unix.Pwrite(m.shared.fd, b, int64(off))
	m.must("pwrite", err)
}

func (m *Machine) free(r Range) {
	const punch = unix.FALLOC_FL_PUNCH_HOLE | unix.FALLOC_FL_KEEP_SIZE
	m.must("fallocate", unix.Fallocate(m.shared.fd, punch, int64(r.At), int64(r.Size)))
}

var zeroPage [PageSize]byte

// SharedPages visits those in a range that are not zero. Which others the real machine has allocated must make no difference.
func (m *Machine) SharedPages(r Range, visit func(off uint64, page []byte)) {
	var page [PageSize]byte
	for at := int64(r.At); ; at += PageSize {
		var err error
		at, err = unix.Seek(m.shared.fd, at, unix.SEEK_DATA)
		if err == unix.ENXIO || at >= int64(r.At+r.Size) {
			return
		}
		m.must("lseek", err)
		_, err = unix.Pread(m.shared.fd, page[:], at)
		m.must("pread", err)
		if page != zeroPage {
			visit(uint64(at), page[:])
		}
	}
}
