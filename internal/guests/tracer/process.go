//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
	"distsim/internal/semantics"
)

// A process is one of the program's. Each is a real child of the tracer, whatever its parent in the simulation.
type process struct {
	k       *tracer
	id      int
	parent  *process // nil: init, which reaps it at once
	threads []*thread
	space   *space
	files   *linux.Files
	started int64 // on the monotonic clock
	cpu     int64 // the CPU time of all its threads
	realProcess
	inherited

	pending     []*pendingSignal
	alarm       timer
	timers      []*posixTimer // by id; nil: deleted
	deathSignal int32         // for the end of its parent

	onEnd func(status int) // may be nil

	adopts  bool // the orphans among its descendants
	borrows bool // the memory of a parent that waits in vfork
	stopped bool
	status  int  // as wait4 reports it
	changed bool // its parent has yet to collect the status
}

// realProcess is what the real system knows of a process.
type realProcess struct {
	real      tracee.ID // 0: it has ended
	installed [maxSignal + 1]sigaction
	opened    *hostFile // the only one for which it has a descriptor
	openedAs  uint64
}

// inherited is what a child gets a copy of.
type inherited struct {
	credentials
	group, session         int
	name, path             string // of its program: as it was called, and without symbolic links
	stack                  uint64 // the first stack pointer
	arguments, environment vector
	actions                [maxSignal + 1]sigaction
	limits                 limits
	check                  *healthCheck // the requested try that it belongs to; nil: none
}

type limits [unix.RLIMIT_RTTIME + 1]unix.Rlimit

func (p *process) ended() bool { return p.real == 0 }

func (k *tracer) newProcess(parent *process) *process {
	k.lastID++
	p := &process{k: k, id: k.lastID, parent: parent}
	if k.rules.Has(semantics.Uptime) {
		p.started = hooks.Mono
	}
	if parent != nil {
		p.inherited = parent.inherited
	} else {
		p.group, p.session = p.id, p.id
		p.initLimits()
		p.credentials = k.firstCredentials()
	}
	p.alarm.fire = func(int64) { p.post(nil, siginfo{Signo: int32(syscall.SIGALRM), Code: fromKernel}) }
	k.processes = append(k.processes, p)
	return p
}

// process returns nil if there is none.
func (k *tracer) process(id int) *process {
	return find(k.processes, func(p *process) bool { return p.id == id })
}

func (p *process) parentID() int {
	switch {
	case p.parent != nil:
		return p.parent.id
	case p.k.firstID == initID: // it is outside the container
		return 0
	}
	return initID
}

// initID is that of a container's first process, which adopts orphans, and gets only the signals that it handles.
const initID = 1

// reaper adopts the children of a process that has ended. It is nil for an init outside the simulation.
func (p *process) reaper() *process {
	for above := p.parent; above != nil; above = above.parent {
		if above.adopts {
			return above
		}
	}
	return p.k.process(initID)
}

func (p *process) memory(v vector) string {
	if p.ended() {
		return ""
	}
	return string(p.threads[0].peek(v.at, make([]byte, v.size)))
}

// title is what ps shows. Servers overwrite their arguments to change it, and go on into the environment.
func (p *process) title() string {
	text := p.memory(p.arguments)
	if !strings.HasSuffix(text, "\x00") {
		more, _, _ := strings.Cut(p.memory(p.environment), "\x00")
		text += more
	}
	return strings.TrimSpace(strings.ReplaceAll(text, "\x00", " "))
}

// cloneArgs are those of clone(2), in the order of amd64.
type cloneArgs struct{ flags, stack, parentTID, childTID, tls uint64 }

func (t *thread) clone(a args) int64 {
	const (
		exitSignal = 0xff
		optional   = unix.CLONE_PARENT_SETTID | unix.CLONE_CHILD_SETTID | unix.CLONE_CHILD_CLEARTID |
			unix.CLONE_SETTLS | unix.CLONE_SYSVSEM | unix.CLONE_DETACHED | exitSignal
	)
	c := cloneArgs{flags: uint64(uint32(a[0])), stack: a[1], parentTID: a[2], childTID: a[3], tls: a[4]}
	k := t.k
	require(c.flags&unix.CLONE_SETTLS == 0 || c.tls < stubAt, syscall.EPERM)
	require(!k.rules.Has(semantics.ResourceLimits) || k.tasks() < t.p.limits[unix.RLIMIT_NPROC].Cur, syscall.EAGAIN)
	if len(k.threads) >= maxThreads {
		return t.unsupported(fmt.Sprint("running more than ", maxThreads, " threads"), syscall.EAGAIN)
	}
	switch kind := c.flags &^ optional; {
	case kind == tracee.OfThreads:
		k.lastID++
		real := tracee.ID(t.mustInject(unix.SYS_CLONE, args{tracee.OfThreads}))
		return int64(t.startChild(t.p, real, c).id)
	case kind&^(unix.CLONE_VM|unix.CLONE_VFORK) == 0:
		return t.newChild(c)
	}
	return t.unsupported(fmt.Sprintf("clone with the flags %#x", c.flags), syscall.EINVAL)
}

// tasks counts what RLIMIT_NPROC does: threads, and processes that await their parents.
func (k *tracer) tasks() (n uint64) {
	for _, p := range k.processes {
		n += uint64(max(len(p.threads), 1))
	}
	return n
}

// maxThreads keeps a program that forks without end from using up the real machine.
const maxThreads = 2048

func (t *thread) fork(args) int64 { return t.clone(args{}) }

func (t *thread) vfork(args) int64 { return t.clone(args{unix.CLONE_VM | unix.CLONE_VFORK}) }

// newChild is the clone that makes a process. CLONE_PARENT makes the real one a child of the tracer.
func (t *thread) newChild(a cloneArgs) int64 {
	k, flags := t.k, a.flags
	real := tracee.ID(t.mustInject(unix.SYS_CLONE, args{flags&unix.CLONE_VM | unix.CLONE_PARENT | uint64(unix.SIGCHLD)}))
	p := k.newProcess(t.p)
	p.realProcess = t.p.realProcess
	p.files = k.kernel.Fork(p.id)
	p.space = t.p.space
	p.borrows = flags&unix.CLONE_VFORK != 0
	p.real = real
	if flags&unix.CLONE_VM == 0 {
		p.space = &space{slices.Clone(p.space.regions), p.space.heapEnd}
	}
	t.startChild(p, real, a).startTicks()
	t.until = func() bool { return !p.borrows }
	for p.borrows && !t.dead { // vfork returns when the child has ended, or called execve
		t.park(0)
	}
	t.until = nil
	return int64(p.id)
}

// startChild gives the latest id to the real thread that a clone has made.
func (t *thread) startChild(p *process, real tracee.ID, a cloneArgs) *thread {
	flags := a.flags
	c := t.k.newThread(p, t.k.lastID)
	c.real = real
	c.regs = t.regs
	c.mask = t.mask
	c.name = t.name
	c.burst = t.burst // or a relay of short-lived threads would never end the step
	c.regs.Rsp = cmp.Or(a.stack, c.regs.Rsp)
	if flags&unix.CLONE_SETTLS != 0 {
		c.regs.Fs_base = a.tls
	}
	if flags&unix.CLONE_CHILD_CLEARTID != 0 {
		c.clearTID = a.childTID
	}
	attempt(func() { // Linux ignores bad pointers here
		if flags&unix.CLONE_PARENT_SETTID != 0 {
			store(t, a.parentTID, int32(c.id))
		}
		if flags&unix.CLONE_CHILD_SETTID != 0 {
			store(c, a.childTID, int32(c.id))
		}
	})
	return c
}

func (t *thread) setTIDAddress(a args) int64 {
	t.clearTID = a[0]
	return int64(t.id)
}

// destroy kills the real process, for an exit or for execve.
func (p *process) destroy() {
	if p.ended() {
		return
	}
	for _, t := range p.threads {
		t.cancelFutex()
	}
	for _, t := range p.threads {
		t.abandonMutexes()
	}
	p.k.cache.Perform(tracee.Kill, p.real, nil)
	for _, t := range p.threads {
		t.dead, t.parked = true, false
	}
	p.k.unwinding = true
	for id := range p.timers {
		p.deleteTimer(id)
	}
	p.real = 0
	p.threads = nil
	p.timers = nil
	p.space = new(space)
	p.borrows = false
	p.stopped = false
}

// end takes a status as wait4 reports it. The node ends with its first process, as a container does.
func (p *process) end(status int) {
	k := p.k
	if p.id == k.firstID {
		code, signal := int64(status>>8), int64(status&0x7f)
		k.kernel.End(wire.Message{Kind: wire.Exit, N: code, ID: signal, Time: int64(hooks.Schedule), Name: k.failed.clause()})
	}
	p.destroy()
	k.freeUnused()
	k.setTimer(&p.alarm, 0, 0)
	k.undoSemaphores(p)
	k.kernel.Exit(p.files)
	for _, child := range slices.Clone(k.processes) {
		if child.parent == p {
			child.parent = p.reaper()
			if child.ended() && child.parent != nil {
				child.tellParent(child.status)
			}
			child.post(nil, siginfo{Signo: child.deathSignal})
		}
	}
	p.tellParent(status)
	k.processes = slices.DeleteFunc(k.processes, func(p *process) bool { return p.ended() && p.parent == nil })
	if p.onEnd != nil {
		p.onEnd(status)
	}
}

func (t *thread) exitGroup(a args) int64 {
	status := a.int(0)
	t.p.end(status & 0xff << 8)
	return 0
}

func (t *thread) exit(a args) int64 {
	p := t.p
	if len(p.threads) == 1 {
		return t.exitGroup(a)
	}
	t.abandonMutexes()
	e := attempt(func() { store(t, t.clearTID, int32(0)) }) // pthread_join waits for this; see set_tid_address(2)
	if e == 0 {
		t.k.wake(t.futexKey(t.clearTID), 1, anyBits)
	}
	if t.real != p.real { // the first thread stays stopped, as the real system would not report its end
		t.inject(unix.SYS_EXIT, args{})
	}
	t.dead, p.threads = true, without(p.threads, t)
	p.retarget()
	return 0
}
