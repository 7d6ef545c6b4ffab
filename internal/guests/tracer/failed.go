//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
)

// A failure that precedes an exit by more than this is unlikely to be its reason.
const (
	failureAge   = time.Second
	failureCalls = 100
)

// A failedCall may explain a silent exit of the first process. It is forgotten when the node prints a line, or the
// same call succeeds. No hash includes it.
type failedCall struct {
	errno  errno // 0: there is none
	number uint64
	path   string // of a file that it could not open
	at     int64  // on the monotonic clock

	later   int  // calls since then
	routine bool // some of those have failed as they often do
}

// noteResult sees each call of the first process.
func (t *thread) noteResult(number uint64, a args, result int64) {
	f := &t.k.failed
	f.later++
	if result >= 0 || result == keepRegisters {
		if number == f.number {
			f.errno = 0
		}
		return
	}
	next := failedCall{errno: errno(-result), number: number, at: hooks.Mono}
	if result == restartable || isRoutine(number, next.errno) {
		f.routine = true
		return
	}
	next.path = t.openedPath(number, a)
	if next.errno == syscall.ENOENT && isOfSystem(next.path) {
		f.routine = true
		return
	}
	*f = next
}

// isRoutine reports whether programs meet an error in normal operation.
func isRoutine(number uint64, e errno) bool {
	switch e {
	case syscall.EINTR, syscall.EINPROGRESS, syscall.EALREADY, syscall.EISCONN, syscall.ENOSYS, syscall.EAFNOSUPPORT:
		return true
	}
	switch number {
	case unix.SYS_FLOCK, unix.SYS_FCNTL:
		return e != syscall.EAGAIN // another process has the lock
	case unix.SYS_MKDIR, unix.SYS_MKDIRAT:
		return e == syscall.EEXIST
	case unix.SYS_CONNECT:
		return e == syscall.EAGAIN || e == syscall.ENOENT // the C library looks for nscd and syslog
	case unix.SYS_SOCKET, unix.SYS_BIND, unix.SYS_LISTEN, unix.SYS_ACCEPT, unix.SYS_ACCEPT4,
		unix.SYS_SENDTO, unix.SYS_SENDMSG, unix.SYS_RECVFROM, unix.SYS_RECVMSG,
		unix.SYS_READ, unix.SYS_READV, unix.SYS_PREAD64, unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_PWRITE64, unix.SYS_PWRITEV,
		unix.SYS_OPEN, unix.SYS_OPENAT, unix.SYS_CREAT, unix.SYS_CHDIR, unix.SYS_LINK, unix.SYS_LINKAT,
		unix.SYS_RENAME, unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2, unix.SYS_FTRUNCATE, unix.SYS_FALLOCATE,
		unix.SYS_FSYNC, unix.SYS_FDATASYNC, unix.SYS_MSYNC, unix.SYS_MMAP, unix.SYS_EXECVE:
		return e == syscall.EAGAIN
	}
	return true // most others ask whether something exists or is supported
}

// openedPath is "" for a call that opens no file.
func (t *thread) openedPath(number uint64, a args) (path string) {
	switch number {
	case unix.SYS_OPEN, unix.SYS_CREAT:
		attempt(func() { path = t.text(a[0]) })
	case unix.SYS_OPENAT:
		attempt(func() { path = t.text(a[1]) })
	}
	return path
}

// isOfSystem reports whether a file is where the loader and libraries look for optional ones.
func isOfSystem(path string) bool {
	folders := []string{"/etc/", "/usr/", "/lib/", "/lib64/", "/proc/", "/sys/", "/dev/"}
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(path, folder) })
}

// clause is the Name of a wire.Exit: words about a recent failure, or "".
func (f *failedCall) clause() string {
	if f.errno == 0 || f.later > failureCalls || hooks.Mono-f.at > int64(failureAge) {
		return ""
	}
	subject, call := "its last failed system call", linux.CallName(f.number)
	if f.routine {
		subject += ", apart from routine ones,"
	}
	if f.path != "" {
		call += fmt.Sprintf(" of %.200q", f.path)
	}
	return fmt.Sprintf("%s was %s: %s (%v)", subject, call, unix.ErrnoName(f.errno), f.errno)
}
