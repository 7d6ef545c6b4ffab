//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/semantics"
)

// clockCost is by how much a reading advances the clocks. C programs wait for the next microsecond.
const clockCost = 1000

// quickCost is that of a reading through the vDSO that follows another, with no system call between them. So two
// such readings can fall into one microsecond, as on Linux, where a call takes long enough to prevent that.
const quickCost = 875

// readingCost is what the vDSO adds to the clocks.
func (k *tracer) readingCost() int64 {
	if !k.rules.Has(semantics.NativeClocks) {
		return clockCost
	}
	return quickCost
}

// isWall also checks the id of a clock.
func isWall(id int) bool {
	require(id <= unix.CLOCK_TAI, syscall.EINVAL)
	return id == unix.CLOCK_REALTIME || id == unix.CLOCK_REALTIME_COARSE ||
		id == unix.CLOCK_REALTIME_ALARM || id == unix.CLOCK_TAI
}

func now(id int) int64 {
	hooks.Mono += clockCost
	if isWall(id) {
		return hooks.Mono + hooks.WallOffset
	}
	return hooks.Mono
}

// A thread uses CPU time while it reads clocks, and in the pauses that stand for the work of a loop.

// useCPU charges the thread for the time since it got its turn, or was last charged.
func (t *thread) useCPU() {
	t.addCPU(hooks.Mono - t.k.chargedUntil)
	t.k.chargedUntil = hooks.Mono
}

func (t *thread) addCPU(d int64) {
	t.cpu += d
	t.p.cpu += d
}

// clockGettime also takes the ids of clock_getcpuclockid(3) and pthread_getcpuclockid(3).
func (t *thread) clockGettime(a args) int64 {
	const ofThread, ownerShift = 4, 3 // such an id is negative: the complement of its owner, above three flags
	id, tp := a.int(0), a[1]
	value := now(id)
	t.useCPU()
	switch owner := ^(id >> ownerShift); {
	case !t.k.rules.Has(semantics.NativeClocks):
	case id == unix.CLOCK_PROCESS_CPUTIME_ID:
		value = t.p.cpu
	case id == unix.CLOCK_THREAD_CPUTIME_ID:
		value = t.cpu
	case id < 0 && id&ofThread != 0:
		other := t.k.thread(cmp.Or(owner, t.id))
		require(other != nil && other.p == t.p, syscall.EINVAL)
		value = other.cpu
	case id < 0:
		p := t.k.process(cmp.Or(owner, t.p.id))
		require(p != nil, syscall.EINVAL)
		value = p.cpu
	}
	return store(t, tp, unix.NsecToTimespec(value))
}

func (t *thread) clockGetres(a args) int64 {
	res := a[1]
	return offer(t, res, unix.Timespec{Nsec: 1})
}

func (t *thread) times(a args) int64 {
	const clockTick = 1e7
	buf := a[0]
	offer(t, buf, unix.Tms{})
	return hooks.Mono / clockTick
}

// nanoseconds checks a time, and limits it so that a clock can be added.
func nanoseconds(ts unix.Timespec) int64 {
	require(ts.Sec >= 0 && ts.Nsec >= 0 && ts.Nsec < 1e9, syscall.EINVAL)
	return min(ts.Sec, 8e9)*1e9 + ts.Nsec
}

// deadlineOf converts to the monotonic clock. A later step of the wall clock does not move the deadline.
func deadlineOf(ns int64, absolute, wall bool) int64 {
	switch {
	case !absolute:
		ns += hooks.Mono
	case wall:
		ns -= hooks.WallOffset
	}
	return min(max(ns, 1), 1<<61)
}

// timeout reads a duration as a deadline; 0 for a null pointer.
func (t *thread) timeout(at uint64) int64 {
	if at == 0 {
		return 0
	}
	return deadlineOf(nanoseconds(fetch[unix.Timespec](t, at)), false, false)
}

// instant is timeout for a point in time.
func (t *thread) instant(at uint64, wall bool) int64 {
	if at == 0 {
		return 0
	}
	return deadlineOf(nanoseconds(fetch[unix.Timespec](t, at)), true, wall)
}

func (t *thread) nanosleep(a args) int64 {
	duration, remain := a[0], a[1]
	return t.clockNanosleep(args{unix.CLOCK_MONOTONIC, 0, duration, remain})
}

func (t *thread) clockNanosleep(a args) int64 {
	const slack = 50e3 // as on Linux; it keeps a loop of tiny sleeps from taking a step for each nanosecond
	clockID := a.int(0)
	flags := a[1]
	request := a[2]
	remain := a[3]
	absolute := flags&unix.TIMER_ABSTIME != 0
	deadline := deadlineOf(nanoseconds(fetch[unix.Timespec](t, request)), absolute, isWall(clockID))
	if t.block(max(deadline, hooks.Mono+slack), nil) != syscall.EINTR {
		return 0
	}
	if !absolute {
		offer(t, remain, unix.NsecToTimespec(max(deadline-hooks.Mono, 0)))
	}
	return failure(syscall.EINTR)
}

func (t *thread) gettimeofday(a args) int64 {
	tv, tz := a[0], a[1]
	ts := unix.NsecToTimespec(now(unix.CLOCK_REALTIME))
	offer(t, tv, unix.Timeval{Sec: ts.Sec, Usec: ts.Nsec / 1e3})
	return offer(t, tz, [2]int32{})
}

func (t *thread) time(a args) int64 {
	tloc := a[0]
	seconds := now(unix.CLOCK_REALTIME) / 1e9
	offer(t, tloc, seconds)
	return seconds
}
