//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
)

// A timer is behind alarm, setitimer, timer_create and timerfd_create. The scheduler has those that are set.
type timer struct {
	at, interval int64 // at is 0 if it is not set
	wall         bool
	fire         func(expirations int64)
}

func (s *scheduler) setTimer(x *timer, at, interval int64) {
	x.at, x.interval = at, min(interval, 1<<61)
	s.timers = without(s.timers, x)
	if at != 0 {
		s.timers = append(s.timers, x)
	}
}

func (s *scheduler) fireTimers() {
	isDue := func(x *timer) bool { return due(x.at) }
	for x := find(s.timers, isDue); x != nil; x = find(s.timers, isDue) {
		expirations, next := int64(1), int64(0)
		if x.interval != 0 {
			expirations += (hooks.Mono - x.at) / x.interval
			next = x.at + expirations*x.interval
		}
		s.setTimer(x, next, x.interval)
		x.fire(expirations)
	}
}

func (x *timer) left() int64 {
	if x.at == 0 {
		return 0
	}
	return max(x.at-hooks.Mono, clockCost)
}

func (x *timer) spec() unix.ItimerSpec {
	return unix.ItimerSpec{Interval: unix.NsecToTimespec(x.interval), Value: unix.NsecToTimespec(x.left())}
}

func (s *scheduler) arm(x *timer, spec unix.ItimerSpec, absolute bool) {
	at := nanoseconds(spec.Value)
	if at != 0 {
		at = deadlineOf(at, absolute, x.wall)
	}
	s.setTimer(x, at, nanoseconds(spec.Interval))
}

// settime is timer_settime and timerfd_settime.
func (t *thread) settime(x *timer, a args) int64 {
	flags := a[1]
	newValue := a[2]
	oldValue := a[3]
	old := x.spec()
	t.k.arm(x, fetch[unix.ItimerSpec](t, newValue), flags&unix.TIMER_ABSTIME != 0)
	return offer(t, oldValue, old)
}

func (t *thread) alarm(a args) int64 {
	seconds := int64(uint32(a[0]))
	left := t.p.alarm.left()
	t.k.arm(&t.p.alarm, unix.ItimerSpec{Value: unix.Timespec{Sec: seconds}}, false)
	return max((left+5e8)/1e9, min(left, 1)) // rounded, but 0 would mean that none was set
}

// setitimer accepts the timers of CPU time, which never fire, as computing takes no time.
func (t *thread) setitimer(a args) int64 {
	which := a.int(0)
	newValue := a[1]
	oldValue := a[2]
	require(uint32(which) <= unix.ITIMER_PROF, syscall.EINVAL)
	if which != unix.ITIMER_REAL {
		return offer(t, oldValue, unix.Itimerval{})
	}
	x := &t.p.alarm
	old := unix.Itimerval{Interval: unix.NsecToTimeval(x.interval), Value: unix.NsecToTimeval(x.left())}
	if newValue != 0 {
		spec := fetch[unix.ItimerSpec](t, newValue) // in microseconds
		spec.Value.Nsec *= 1e3
		spec.Interval.Nsec *= 1e3
		t.k.arm(x, spec, false)
	}
	return offer(t, oldValue, old)
}

func (t *thread) getitimer(a args) int64 {
	which, currValue := a[0], a[1]
	return t.setitimer(args{which, 0, currValue})
}

type posixTimer struct {
	timer
	overrun int32 // of its latest signal
}

// A sigevent says how a posixTimer notifies.
type sigevent struct {
	Value                 uint64
	Signo, Notify, Thread int32
}

func (t *thread) timerCreate(a args) int64 {
	const none, toThread = 1, 4
	clock := a.int(0)
	eventAt := a[1]
	timerID := a[2]
	p, id := t.p, int32(len(t.p.timers))
	event := sigevent{Value: uint64(id), Signo: int32(syscall.SIGALRM)}
	if eventAt != 0 {
		event = fetch[sigevent](t, eventAt)
	}
	var to *thread
	if event.Notify == toThread {
		to = t.k.thread(int(event.Thread))
		require(to != nil && to.p == p, syscall.EINVAL)
	}
	ofCPU := clock < 0 || clock == unix.CLOCK_PROCESS_CPUTIME_ID || clock == unix.CLOCK_THREAD_CPUTIME_ID
	if event.Notify == none || ofCPU {
		event.Signo = 0
	}
	x := &posixTimer{timer: timer{wall: isWall(clock)}}
	info := siginfo{Signo: signalNumber(uint64(event.Signo)), Code: fromTimer, Pid: id, Value: event.Value}
	x.fire = func(expirations int64) {
		// A timer has one pending signal at most, which counts the further expirations.
		if s := find(p.pending, func(s *pendingSignal) bool { return s.Code == fromTimer && s.Pid == id }); s != nil {
			x.overrun += int32(expirations)
			s.UID = x.overrun
			return
		}
		x.overrun = int32(expirations - 1)
		info.UID = x.overrun
		p.post(to, info)
	}
	p.timers = append(p.timers, x)
	return store(t, timerID, id)
}

func (t *thread) posixTimer(id int) *posixTimer {
	require(0 <= id && id < len(t.p.timers) && t.p.timers[id] != nil, syscall.EINVAL)
	return t.p.timers[id]
}

func (t *thread) timerSettime(a args) int64 {
	timerID := a.int(0)
	return t.settime(&t.posixTimer(timerID).timer, a)
}

func (t *thread) timerGettime(a args) int64 {
	timerID, currValue := a.int(0), a[1]
	return store(t, currValue, t.posixTimer(timerID).spec())
}

func (t *thread) timerGetoverrun(a args) int64 {
	timerID := a.int(0)
	return int64(t.posixTimer(timerID).overrun)
}

func (t *thread) timerDelete(a args) int64 {
	timerID := a.int(0)
	t.posixTimer(timerID) // fails unless it exists
	t.p.deleteTimer(timerID)
	return 0
}

func (p *process) deleteTimer(id int) {
	if x := p.timers[id]; x != nil {
		p.k.setTimer(&x.timer, 0, 0)
		p.timers[id] = nil
	}
}

// A timerReader is a timerfd.
type timerReader struct {
	timer
	k           *tracer
	expirations int64
}

func (t *thread) timerfdCreate(a args) int64 {
	clockID, flags := a.int(0), a.int(1)
	r := &timerReader{timer: timer{wall: isWall(clockID)}, k: t.k}
	fd, wake, e := t.k.kernel.Open(r, flags)
	require(e == 0, e)
	r.fire = func(expirations int64) {
		r.expirations += expirations
		wake()
	}
	return int64(fd)
}

func (t *thread) timerfdSettime(a args) int64 {
	fd := a.int(0)
	r := readerAt[*timerReader](t, fd)
	r.expirations = 0
	return t.settime(&r.timer, a)
}

func (t *thread) timerfdGettime(a args) int64 {
	fd, currValue := a.int(0), a[1]
	return store(t, currValue, readerAt[*timerReader](t, fd).spec())
}

func (r *timerReader) Ready() bool { return r.expirations > 0 }
func (r *timerReader) Close()      { r.k.setTimer(&r.timer, 0, 0) }

func (r *timerReader) Read(b []byte) (int, errno) {
	switch {
	case len(b) < 8:
		return 0, syscall.EINVAL
	case !r.Ready():
		return 0, syscall.EAGAIN
	}
	n := copy(b, bytesOf(&r.expirations))
	r.expirations = 0
	return n, 0
}
