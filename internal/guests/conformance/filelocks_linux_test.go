package conformance

import (
	"os"
	"runtime"
	"sync/atomic"
	"testing"

	"golang.org/x/sys/unix"
)

// wantBlocked checks that lock succeeds, but not before free is called.
func wantBlocked(t *testing.T, lock func() error, free func() error) {
	t.Helper()
	var freed atomic.Bool
	done := make(chan bool)
	go func() { done <- lock() == nil && freed.Load() }()
	for range 20 {
		runtime.Gosched()
	}
	freed.Store(true)
	succeed(free())
	wantSame(t, "locked after the release", <-done, true)
}

func flocks(t *testing.T) {
	f, a := newFile(t, "f", "")
	_, b := openFile(t, "f", os.O_RDONLY)
	succeed(unix.Flock(a, unix.LOCK_SH))
	succeed(unix.Flock(b, unix.LOCK_SH|unix.LOCK_NB))
	wantErr(t, "exclusive beside shared", unix.Flock(a, unix.LOCK_EX|unix.LOCK_NB), unix.EAGAIN)
	succeed(unix.Flock(b, unix.LOCK_UN))
	succeed(unix.Flock(a, unix.LOCK_EX))
	twin := value(unix.Dup(a))
	succeed(f.Close())
	wantErr(t, "while a duplicate is open", unix.Flock(b, unix.LOCK_SH|unix.LOCK_NB), unix.EAGAIN)
	wantBlocked(t, func() error { return unix.Flock(b, unix.LOCK_EX) }, func() error { return unix.Close(twin) })
}

func rangeLocks(t *testing.T) {
	a, _ := newFile(t, "f", "")
	b, _ := openFile(t, "f", os.O_RDWR)
	reader, _ := openFile(t, "f", os.O_RDONLY)
	lock := func(f *os.File, cmd int, kind int16, start, length int64) error {
		return unix.FcntlFlock(f.Fd(), cmd, &unix.Flock_t{Type: kind, Start: start, Len: length})
	}
	succeed(lock(a, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 30))
	succeed(lock(a, unix.F_OFD_SETLK, unix.F_UNLCK, 10, 10))
	succeed(lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 10, 10))
	wantErr(t, "an overlap", lock(b, unix.F_OFD_SETLK, unix.F_RDLCK, 29, 5), unix.EAGAIN)
	wantErr(t, "the process's lock", lock(a, unix.F_SETLK, unix.F_RDLCK, 0, 1), unix.EAGAIN)
	wantErr(t, "a write lock, read-only", lock(reader, unix.F_SETLK, unix.F_WRLCK, 99, 1), unix.EBADF)
	other := unix.Flock_t{Type: unix.F_WRLCK, Start: 25}
	succeed(unix.FcntlFlock(b.Fd(), unix.F_OFD_GETLK, &other))
	wantSame(t, "the lock in the way", other, unix.Flock_t{Type: unix.F_WRLCK, Start: 20, Len: 10, Pid: -1})
	null := value(os.Open(os.DevNull))
	defer null.Close()
	probe := unix.Flock_t{Type: unix.F_RDLCK}
	succeed(unix.FcntlFlock(null.Fd(), unix.F_OFD_GETLK, &probe))
	wantSame(t, "the lock on a device", probe.Type, unix.F_UNLCK)

	succeed(lock(a, unix.F_SETLK, unix.F_WRLCK, 50, 0))
	succeed(lock(b, unix.F_SETLK, unix.F_WRLCK, 50, 0)) // the same owner
	wantBlocked(t, func() error { return lock(b, unix.F_OFD_SETLKW, unix.F_WRLCK, 60, 1) }, reader.Close)
}
