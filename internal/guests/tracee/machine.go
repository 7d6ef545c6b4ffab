//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"errors"
	"fmt"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"
)

// A Machine has real processes, each a direct child of this one. Between operations all their threads are in ptrace stops.
// It must be used from one locked thread.
type Machine struct {
	// Tick is called after each TickTime for which a thread computes, and reports whether it may go on.
	Tick func() bool

	// Fail is told of trouble with the real machine, and must not return.
	Fail func(error)

	affinity
	executable int // a memfd with the stub
	shared     sharedMemory
	threads    map[ID]*thread
	processes  []*process // oldest first
	out        []byte
}

// What Machine.Fail is told, beside a CallError.
var (
	ErrLost      = errors.New("a process was ended from outside")
	ErrLostPage  = errors.New("a page of memory or of a mapped file is lost")
	ErrProtected = errors.New("the protection of the stub's pages has changed")
)

// A CallError is the failure of a real call.
type CallError struct {
	Call string
	Err  error
}

func (e CallError) Error() string { return fmt.Sprintf("%s: %v", e.Call, e.Err) }

type process struct {
	pid     int
	threads []*thread // the first is that of the pid
	borrows bool      // the memory of another
	actions [maxSignal + 1]sigaction
}

const maxSignal = 64

// A sigaction is the kernel's: handler, flags, restorer and mask.
type sigaction [4]uint64

type thread struct {
	m      *Machine
	p      *process
	id     ID
	tid    int
	pinned pin
	regs   Registers // at its latest stop in the program
	moved  bool      // it has made a call in the stub since then
}

// Start prepares a machine whose processes have a vDSO of one page. Fail must be set.
func (m *Machine) Start(vdso []byte) {
	m.threads = map[ID]*thread{}
	m.muteStops()
	m.initAffinity()
	m.initShared()
	m.makeStub(vdso)
}

// must returns only if a real call has succeeded.
func (m *Machine) must(call string, err error) {
	switch err {
	case nil, syscall.Errno(0):
	case syscall.ESRCH:
		m.Fail(ErrLost)
	default:
		m.Fail(CallError{call, err})
	}
}

// try returns what a function has told Fail.
func (m *Machine) try(f func()) (err error) {
	fail := m.Fail
	defer func() {
		if m.Fail = fail; err != nil {
			_ = recover()
		}
	}()
	m.Fail = func(e error) {
		err = e
		panic(e)
	}
	f()
	return nil
}

func (m *Machine) addThread(p *process, id ID, tid int) *thread {
	t := &thread{m: m, p: p, id: id, tid: tid}
	m.threads[id] = t
	if p.threads = append(p.threads, t); len(p.threads) == 1 {
		p.pid = tid
		m.processes = append(m.processes, p)
	}
	return t
}

// call is inject, and follows what that does to the process.
func (t *thread) call(c Call) int64 {
	m, p := t.m, t.p
	result := t.inject(c.Number, c.Args)
	switch flags := c.Args[0]; {
	case result < 0:
	case c.Number == unix.SYS_CLONE:
		if flags&unix.CLONE_THREAD == 0 {
			p = &process{actions: p.actions, borrows: flags&unix.CLONE_VM != 0}
		}
		child := m.addThread(p, ID(c.Child), int(result))
		child.regs = t.regs
		m.stopOf(child.tid)
		return c.Child
	case c.Number == unix.SYS_EXIT:
		delete(m.threads, t.id)
		p.threads = slices.DeleteFunc(p.threads, func(other *thread) bool { return other == t })
	case c.Number == unix.SYS_RT_SIGACTION:
		t.read(c.Args[1], BytesOf(&p.actions[c.Args[0]]))
	}
	return result
}

func (m *Machine) kill(p *process) {
	_ = syscall.Kill(p.pid, syscall.SIGKILL)       // it is our child, and not reaped
	for _, t := range slices.Backward(p.threads) { // Linux reports the first thread last
		waitFor(t.tid)
		delete(m.threads, t.id)
	}
	m.processes = slices.DeleteFunc(m.processes, func(other *process) bool { return other == p })
}

// KillAll leaves no zombies, so that the CPU time of the processes counts as that of children.
func (m *Machine) KillAll() {
	for _, p := range m.processes {
		_ = syscall.Kill(p.pid, syscall.SIGKILL) // it is our child
	}
	for err := error(nil); err == nil || err == syscall.EINTR; {
		_, err = syscall.Wait4(-1, nil, syscall.WALL, nil)
	}
	m.processes = nil
	clear(m.threads)
}
