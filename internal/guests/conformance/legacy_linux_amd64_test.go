package conformance

import (
	"encoding/binary"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

var legacyCases = []testing.InternalTest{
	fileCase("LegacyNames", legacyNames),
	fileCase("LegacyAttributes", legacyAttributes),
	fileCase("LegacyTimes", legacyTimes),
	fileCase("LegacyListing", legacyListing),
	fileCase("LegacyDescriptors", legacyDescriptors),
	fileCase("LegacyWaits", legacyWaits),
	fileCase("LegacyProcess", legacyProcess),
}

// legacy makes a system call whose arguments are numbers, strings and pointers. It repeats one that a signal interrupts.
func legacy(trap uintptr, args ...any) (n int, err error) {
	var words []uintptr
	for _, a := range args {
		if text, ok := a.(string); ok {
			a = unsafe.Pointer(value(syscall.BytePtrFromString(text)))
		}
		if p, ok := a.(unsafe.Pointer); ok {
			pinned, words = append(pinned, p), append(words, uintptr(p))
		} else {
			words = append(words, uintptr(a.(int)))
		}
	}
	err = uninterrupted(func() error { n, err = raw(trap, words...); return err })
	return n, err
}

// pinned keeps what the kernel has been given on the heap.
var pinned []unsafe.Pointer

func legacyNames(t *testing.T) {
	value(legacy(unix.SYS_MKDIR, "d", 0o700))
	wantSame(t, "mkdir", value(os.Stat("d")).Mode(), fs.ModeDir|0o700)
	fd := value(legacy(unix.SYS_OPEN, "d/f", unix.O_CREAT|unix.O_EXCL|unix.O_RDWR, 0o600))
	value(unix.Write(fd, []byte("text")))
	succeed(unix.Close(fd))
	value(legacy(unix.SYS_LINK, "d/f", "hard"))
	value(legacy(unix.SYS_RENAME, "hard", "g"))
	value(legacy(unix.SYS_SYMLINK, "g", "soft"))
	wantSame(t, "through both links", contentOf("soft"), "text")
	var b [8]byte
	wantSame(t, "readlink", string(b[:value(legacy(unix.SYS_READLINK, "soft", unsafe.Pointer(&b), len(b)))]), "g")

	fd = value(legacy(unix.SYS_CREAT, "g", 0o644))
	wantErr(t, "a read after creat", errorOf(unix.Read(fd, b[:])), unix.EBADF)
	succeed(unix.Close(fd))
	wantSame(t, "creat of an old file", fmt.Sprint(sizeOf("d/f"), value(os.Stat("g")).Mode()), "0 -rw-------")
	succeed(unix.Close(value(legacy(unix.SYS_CREAT, "new", 0o400))))
	wantSame(t, "creat of a new file", value(os.Stat("new")).Mode(), 0o400)

	wantErr(t, "open", errorOf(legacy(unix.SYS_OPEN, "missing", 0, 0)), unix.ENOENT)
	wantErr(t, "unlink of a directory", errorOf(legacy(unix.SYS_UNLINK, "d")), unix.EISDIR)
	wantErr(t, "rmdir of a file", errorOf(legacy(unix.SYS_RMDIR, "g")), unix.ENOTDIR)
	wantErr(t, "rmdir", errorOf(legacy(unix.SYS_RMDIR, "d")), unix.ENOTEMPTY)
	value(legacy(unix.SYS_UNLINK, "d/f"))
	value(legacy(unix.SYS_RMDIR, "d"))
	wantErr(t, "after rmdir", errorOf(os.Stat("d")), unix.ENOENT)
}

func legacyAttributes(t *testing.T) {
	newFile(t, "f", "text")
	succeed(os.Symlink("f", "link"))
	succeed(os.Symlink("missing", "dangling"))
	value(legacy(unix.SYS_CHMOD, "link", 0o640))
	for trap, want := range map[uintptr]string{unix.SYS_STAT: "100640 4", unix.SYS_LSTAT: "120777 1"} {
		var st syscall.Stat_t // on the stack, like the name
		name := [...]byte{'l', 'i', 'n', 'k', 0}
		_, _, e := syscall.Syscall(trap, uintptr(unsafe.Pointer(&name)), uintptr(unsafe.Pointer(&st)), 0)
		wantSame(t, "stat and lstat", fmt.Sprintf("%o %d %d", st.Mode, st.Size, e), want+" 0")
	}
	wantErr(t, "access", errorOf(legacy(unix.SYS_ACCESS, "f", unix.R_OK)), nil)
	wantErr(t, "access to execute", errorOf(legacy(unix.SYS_ACCESS, "f", unix.X_OK)), unix.EACCES)
	wantErr(t, "chown", errorOf(legacy(unix.SYS_CHOWN, "link", os.Getuid(), -1)), nil)
	wantErr(t, "chown follows a link", errorOf(legacy(unix.SYS_CHOWN, "dangling", -1, -1)), unix.ENOENT)
	wantErr(t, "lchown does not", errorOf(legacy(unix.SYS_LCHOWN, "dangling", -1, -1)), nil)
}

func legacyTimes(t *testing.T) {
	_, fd := newFile(t, "f", "")
	times := func() string {
		st := value(os.Stat("f")).Sys().(*syscall.Stat_t)
		return fmt.Sprint(st.Atim, st.Mtim)
	}
	value(legacy(unix.SYS_UTIME, "f", unsafe.Pointer(&unix.Utimbuf{Actime: 1, Modtime: 2})))
	wantSame(t, "utime", times(), "{1 0} {2 0}")
	value(legacy(unix.SYS_UTIMES, "f", unsafe.Pointer(&[2]unix.Timeval{{Sec: 3, Usec: 4}, {Sec: 5, Usec: 6}})))
	wantSame(t, "utimes", times(), "{3 4000} {5 6000}")
	value(legacy(unix.SYS_FUTIMESAT, fd, 0, unsafe.Pointer(&[2]unix.Timeval{{Sec: 7}, {Sec: 8}})))
	wantSame(t, "futimesat", times(), "{7 0} {8 0}")
	wantErr(t, "too many microseconds", errorOf(legacy(unix.SYS_UTIMES, "f", unsafe.Pointer(&[2]unix.Timeval{{Usec: 1e6}}))), unix.EINVAL)
	value(legacy(unix.SYS_UTIME, "f", 0))
	wantSame(t, "utime without times sets the present", value(os.Stat("f")).ModTime().Year() > 2000, true)
}

func legacyListing(t *testing.T) {
	for _, name := range []string{"a", "abcd", "abcde", "abcdef"} {
		newFile(t, name, "")
	}
	_, fd := openFile(t, ".", os.O_RDONLY)
	var entries []string
	b := new([64]byte)
	for n := 1; n > 0; {
		n = value(legacy(unix.SYS_GETDENTS, fd, unsafe.Pointer(b), len(b)))
		for rest := b[:n]; len(rest) > 0; {
			size := binary.NativeEndian.Uint16(rest[16:])
			entries, rest = append(entries, fmt.Sprint(unix.ByteSliceToString(rest[18:]), ":", rest[size-1])), rest[size:]
		}
	}
	slices.Sort(entries)
	wantSame(t, "names and types", strings.Join(entries, " "), "..:4 .:4 a:8 abcd:8 abcde:8 abcdef:8")
}

func legacyDescriptors(t *testing.T) {
	_, other := newFile(t, "f", "")
	var ends [2]int32
	value(legacy(unix.SYS_PIPE, unsafe.Pointer(&ends)))
	r, w := int(ends[0]), int(ends[1])
	defer unix.Close(r)
	defer unix.Close(w)
	wantSame(t, "dup2 onto itself", value(legacy(unix.SYS_DUP2, w, w)), w)
	wantSame(t, "dup2", value(legacy(unix.SYS_DUP2, w, other)), other)
	value(unix.Write(other, []byte("x")))
	wantSame(t, "bytes in the pipe", value(unix.Read(r, make([]byte, 2))), 1)
	wantErr(t, "dup2 of a closed descriptor", errorOf(legacy(unix.SYS_DUP2, 999, 999)), unix.EBADF)
	wantErr(t, "dup2 to a negative one", errorOf(legacy(unix.SYS_DUP2, w, -1)), unix.EBADF)
}

func legacyWaits(t *testing.T) {
	event := closing(t, value(legacy(unix.SYS_EVENTFD, 0)))
	wantErr(t, "epoll_create", errorOf(legacy(unix.SYS_EPOLL_CREATE, 0)), unix.EINVAL)
	ep := closing(t, value(legacy(unix.SYS_EPOLL_CREATE, 1)))
	succeed(unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, event, &unix.EpollEvent{Events: unix.EPOLLIN}))
	for want, timeout := range []int{1, -1} {
		var set unix.FdSet
		set.Set(event)
		limit := unix.NsecToTimeval(int64(time.Millisecond) + int64(want)*int64(time.Hour))
		wantSame(t, "poll", value(legacy(unix.SYS_POLL, unsafe.Pointer(&unix.PollFd{Fd: int32(event), Events: unix.POLLIN}), 1, timeout)), want)
		wantSame(t, "epoll_wait", value(legacy(unix.SYS_EPOLL_WAIT, ep, unsafe.Pointer(new(unix.EpollEvent)), 1, timeout)), want)
		wantSame(t, "select", value(legacy(unix.SYS_SELECT, event+1, unsafe.Pointer(&set), 0, 0, unsafe.Pointer(&limit))), want)
		wantSame(t, "its set and whether time is left", fmt.Sprint(set.IsSet(event), limit.Nano() > 0), fmt.Sprint(want == 1, want == 1))
		addEvents(event, 1)
	}
}

func legacyProcess(t *testing.T) {
	wantSame(t, "getpgrp", value(legacy(unix.SYS_GETPGRP)), value(unix.Getpgid(0)))
	var stored int64
	now := int64(value(legacy(unix.SYS_TIME, unsafe.Pointer(&stored))))
	wantSame(t, "time", now == stored && now > 1e9 && now <= time.Now().Unix(), true)

	// The second result is a register that the kernel leaves as it was.
	page := uintptr(os.Getpagesize())
	small := value(unix.MmapPtr(-1, 0, nil, page, readWrite, unix.MAP_PRIVATE|unix.MAP_ANON))
	at, size, _ := syscall.Syscall6(unix.SYS_MREMAP, uintptr(small), page, 2*page, unix.MREMAP_MAYMOVE, 0, 0)
	wantSame(t, "the second result of mremap", size, 2*page)
	value(raw(unix.SYS_MUNMAP, at, 2*page))
}
