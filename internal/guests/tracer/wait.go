//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// Statuses of wait4 beside those of an end.
const statusStopped, statusContinued = 0x7f, 0xffff

func (p *process) setStopped(stopped bool, signal int32) {
	if stopped == p.stopped {
		return
	}
	p.stopped = stopped
	if stopped {
		p.tellParent(int(signal)<<8 | statusStopped)
	} else {
		p.tellParent(statusContinued)
	}
}

func (p *process) tellParent(status int) {
	parent := p.parent
	p.status, p.changed = status, true
	if parent == nil {
		return
	}
	action := parent.actions[syscall.SIGCHLD]
	if p.ended() && (action.Handler == sigIgnore || action.Flags&saNoChildWait != 0) {
		p.parent = nil // it leaves no zombie; see the notes of wait(2)
	}
	if p.ended() || action.Flags&saNoChildStop == 0 {
		info, _ := p.report()
		parent.post(nil, info)
	}
}

// report describes the latest change of a process, and returns the option of waitid that asks for it.
func (p *process) report() (info siginfo, option int) {
	const exited, killed, stopped, continued = 1, 2, 5, 6
	code, value := exited, p.status>>8
	option = unix.WEXITED
	switch low := p.status & 0xff; {
	case p.status == statusContinued:
		code, value = continued, int(syscall.SIGCONT)
		option = unix.WCONTINUED
	case low == statusStopped:
		code, option = stopped, unix.WSTOPPED
	case low != 0:
		code, value = killed, low
	}
	info = siginfo{
		Signo: int32(syscall.SIGCHLD), Code: int32(code), Pid: int32(p.id), UID: int32(p.uids.real), Value: uint64(value),
	}
	return info, option
}

// selects interprets the first argument of kill and wait4.
func (t *thread) selects(p *process, which int) bool {
	return which == -1 || which == p.id || which == -p.group || which == 0 && p.group == t.p.group
}

// reap waits for a change of a child. If there is none, it returns the result of the call.
func (t *thread) reap(which, options int) (child *process, result int64) {
	k := t.k
	selected := func(p *process) bool { return p.parent == t.p && t.selects(p, which) }
	changed := func(p *process) bool {
		if !p.changed || !selected(p) {
			return false
		}
		_, option := p.report()
		return options&option != 0
	}
	e := t.block(0, func() bool {
		return options&unix.WNOHANG != 0 || find(k.processes, changed) != nil || find(k.processes, selected) == nil
	})
	if e != 0 {
		return nil, restartable
	}
	require(find(k.processes, selected) != nil, syscall.ECHILD)
	child = find(k.processes, changed)
	if child != nil && options&unix.WNOWAIT == 0 {
		child.changed = false
		if child.ended() {
			k.processes = without(k.processes, child)
		}
	}
	return child, 0
}

func (t *thread) wait4(a args) int64 {
	pid := a.int(0)
	wstatus := a[1]
	options := a.int(2)
	rusage := a[3]
	child, result := t.reap(pid, options|unix.WEXITED)
	if child == nil {
		return result
	}
	offer(t, wstatus, int32(child.status))
	offer(t, rusage, unix.Rusage{})
	return int64(child.id)
}

func (t *thread) waitid(a args) int64 {
	idType := a.int(0)
	id := a.int(1)
	infop := a[2]
	options := a.int(3)
	rusage := a[4]
	require(uint32(idType) <= unix.P_PGID, syscall.EINVAL)
	var info siginfo
	which := [...]int{unix.P_ALL: -1, unix.P_PID: id, unix.P_PGID: -id}[idType] // as for wait4
	child, result := t.reap(which, options)
	if child != nil {
		info, _ = child.report()
	}
	offer(t, infop, info)
	offer(t, rusage, unix.Rusage{})
	return result
}
