package conformance

import (
	"fmt"
	"os"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

const readWrite = unix.PROT_READ | unix.PROT_WRITE

func mapFollowsWrites(t *testing.T) {
	f, _ := newFile(t, "f", "abcdef")
	_, fd := openFile(t, "f", os.O_RDONLY)
	m := value(unix.Mmap(fd, 0, 1<<30, unix.PROT_READ, unix.MAP_SHARED))
	defer unix.Munmap(m)
	succeed(unix.Madvise(m, unix.MADV_RANDOM))
	succeed(f.Truncate(2))
	value(f.WriteAt([]byte("far"), 1<<29))
	wantSame(t, "after a truncation", string(m[:4]), "ab\x00\x00")
	wantSame(t, "after a write", string(m[1<<29:][:3]), "far")

	wantErr(t, "mprotect, read-only", unix.Mprotect(m, readWrite), unix.EACCES)
	wantErr(t, "mmap, read-only", errorOf(unix.Mmap(fd, 0, 1, readWrite, unix.MAP_SHARED)), unix.EACCES)
	wantErr(t, "an odd offset", errorOf(unix.Mmap(fd, 1, 1, unix.PROT_READ, unix.MAP_SHARED)), unix.EINVAL)
	wantErr(t, "persistent memory", errorOf(unix.Mmap(fd, 0, 1, unix.PROT_READ, unix.MAP_SHARED_VALIDATE|unix.MAP_SYNC)), unix.EOPNOTSUPP)
}

func mapShared(t *testing.T) {
	page := os.Getpagesize()
	f, fd := newFile(t, "f", "......")
	succeed(f.Truncate(int64(2 * page)))
	a := value(unix.Mmap(fd, 0, page, readWrite, unix.MAP_SHARED))
	b := value(unix.Mmap(fd, 0, page, readWrite, unix.MAP_SHARED))
	a[0], b[1], a[2] = 'a', 'b', 'a'
	value(f.WriteAt([]byte("w"), 3))
	wantSame(t, "read", bytesAt(f, 0, 6), "abaw..")
	wantSame(t, "the other mapping", string(b[:6]), "abaw..")
	succeed(unix.Msync(b, unix.MS_SYNC))
	succeed(unix.Munmap(b))

	value(f.WriteAt([]byte("2"), int64(page)))
	succeed(f.Close())
	a = value(unix.Mremap(a, 2*page, unix.MREMAP_MAYMOVE))
	a[page+1] = '!'
	wantSame(t, "after mremap", string(a[page:][:2]), "2!")
	succeed(unix.Munmap(a))
	wantSame(t, "after munmap", contentOf("f")[page:][:2], "2!")
}

func mapGrows(t *testing.T) {
	page := unix.Getpagesize()
	f, fd := newFile(t, "f", "")
	succeed(f.Truncate(int64(3 * page)))
	m, other := value(unix.Mmap(fd, 0, 2*page, readWrite, unix.MAP_SHARED)), value(unix.Mmap(fd, int64(2*page), page, readWrite, unix.MAP_SHARED))
	defer unix.Munmap(other)
	m[page], other[0] = 'a', 'b'
	succeed(unix.Mprotect(m[:page], unix.PROT_READ))
	succeed(unix.Mprotect(m[:page], readWrite))
	m = value(unix.Mremap(m, 3*page, unix.MREMAP_MAYMOVE))
	wantSame(t, "its own store, and another mapping's", string([]byte{m[page], m[2*page]}), "ab")
	succeed(unix.Munmap(m))
	wantSame(t, "the file", contentOf("f")[page:][:1], "a")

	m = value(unix.Mmap(-1, 0, 3*page, readWrite, unix.MAP_PRIVATE|unix.MAP_ANON))
	m[2*page] = 'c'
	succeed(unix.Madvise(m[page:2*page], unix.MADV_DONTNEED))
	m = value(unix.Mremap(m, 4*page, unix.MREMAP_MAYMOVE))
	wantSame(t, "after madvise", string(m[2*page:][:1]), "c")
	succeed(unix.Munmap(m))
}

func mapPrivate(t *testing.T) {
	_, fd := newFile(t, "f", "abc")
	m := value(unix.Mmap(fd, 0, 3, readWrite, unix.MAP_PRIVATE))
	defer unix.Munmap(m)
	m[0] = 'x'
	succeed(unix.Msync(m, unix.MS_SYNC))
	wantSame(t, "mapping and file", string(m)+contentOf("f"), "xbcabc")
	succeed(unix.Madvise(m, unix.MADV_DONTNEED))
	wantSame(t, "after MADV_DONTNEED", string(m), "abc")
}

func mapAnonymous(t *testing.T) {
	page := os.Getpagesize()
	p := value(unix.MmapPtr(-1, 0, nil, uintptr(3*page), unix.PROT_NONE, unix.MAP_PRIVATE|unix.MAP_ANON))
	m := unsafe.Slice((*byte)(p), 3*page)
	succeed(unix.Mprotect(m[page:], readWrite))
	m[page], m[2*page] = 1, 2
	succeed(unix.MunmapPtr(p, uintptr(page)))
	succeed(unix.Madvise(m[page:2*page], unix.MADV_DONTNEED))
	wantSame(t, "bytes", [2]byte{m[page], m[2*page]}, [2]byte{0, 2})
	succeed(unix.MunmapPtr(unsafe.Pointer(&m[page]), uintptr(2*page)))
}

// mapRemove allows the error of a file system that cannot make holes.
func mapRemove(t *testing.T) {
	m := value(unix.Mmap(-1, 0, os.Getpagesize(), readWrite, unix.MAP_SHARED|unix.MAP_ANON))
	defer unix.Munmap(m)
	m[0] = 1
	if err := unix.Madvise(m, unix.MADV_REMOVE); err != nil {
		wantErr(t, "MADV_REMOVE", err, unix.EOPNOTSUPP)
	} else {
		wantSame(t, "a byte after MADV_REMOVE", m[0], 0)
	}
}

func mapFixed(t *testing.T) {
	const anonymous = unix.MAP_PRIVATE | unix.MAP_ANON
	page := os.Getpagesize()
	f, fd := newFile(t, "f", "first")
	value(f.WriteAt([]byte("second"), int64(page)))
	m := unsafe.Slice((*byte)(value(unix.MmapPtr(-1, 0, nil, uintptr(4*page), readWrite, anonymous))), 4*page)
	defer unix.MunmapPtr(unsafe.Pointer(&m[0]), uintptr(len(m)))
	place := func(at, length, fd, flags int) error {
		p, err := unix.MmapPtr(fd, 0, unsafe.Pointer(&m[at]), uintptr(length), readWrite, flags)
		if err == nil && p != unsafe.Pointer(&m[at]) {
			t.Errorf("the mapping is at %p, want %p", p, &m[at])
		}
		return err
	}
	heads := func() string { return string([]byte{m[0], m[page], m[2*page], m[3*page]}) }
	m[0], m[page], m[2*page], m[3*page] = 'a', 'b', 'c', 'd'
	succeed(place(page, 2*page, fd, unix.MAP_SHARED|unix.MAP_FIXED))
	wantSame(t, "a file within anonymous memory", heads(), "afsd")

	m[page], m[2*page] = 'F', 'S'
	succeed(place(2*page, 2*page, -1, anonymous|unix.MAP_FIXED))
	wantSame(t, "anonymous memory across two mappings", heads(), "aF\x00\x00")
	m[2*page] = '!'
	wantSame(t, "the file", bytesAt(f, 0, 2)+bytesAt(f, int64(page), 2), "FiSe")

	succeed(place(page, 1, fd, unix.MAP_PRIVATE|unix.MAP_FIXED))
	m[page] = 'p'
	wantSame(t, "a private mapping in place of a shared one", heads()+bytesAt(f, 0, 1), "ap!\x00F")

	wantErr(t, "an odd address", place(1, page, fd, unix.MAP_SHARED|unix.MAP_FIXED), unix.EINVAL)
	wantErr(t, "no file", place(0, page, 999, unix.MAP_SHARED|unix.MAP_FIXED), unix.EBADF)
	wantErr(t, "MAP_FIXED_NOREPLACE", place(0, page, -1, anonymous|unix.MAP_FIXED_NOREPLACE), unix.EEXIST)
	wantSame(t, "after the errors", heads(), "ap!\x00")
}

func mapSparse(t *testing.T) {
	const size, skipped = 200<<20 + 3, 1 << 16
	f, fd := newFile(t, "f", "")
	succeed(f.Truncate(size))
	m := value(unix.Mmap(fd, skipped, size-skipped, readWrite, unix.MAP_SHARED))
	offsets := []int{0, 2<<20 - 1, 2 << 20, 64<<20 - 1, 64 << 20, 130<<20 + 7, len(m) - 1}
	for _, off := range offsets {
		m[off] = 'x'
	}
	succeed(unix.Munmap(m))
	for _, off := range offsets {
		wantSame(t, fmt.Sprint("the byte at ", off), bytesAt(f, int64(skipped+off), 1), "x")
	}
}
