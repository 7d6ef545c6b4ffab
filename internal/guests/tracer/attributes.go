//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/semantics"
)

// target is the process that an argument names; 0 is the caller's.
func (t *thread) target(id int) *process {
	p := t.k.process(cmp.Or(id, t.p.id))
	require(p != nil, syscall.ESRCH)
	return p
}

func (t *thread) getpid(args) int64  { return int64(t.p.id) }
func (t *thread) gettid(args) int64  { return int64(t.id) }
func (t *thread) getppid(args) int64 { return int64(t.p.parentID()) }
func (t *thread) getpgrp(args) int64 { return int64(t.p.group) }

func (t *thread) getpgid(a args) int64 {
	pid := a.int(0)
	return int64(t.target(pid).group)
}

func (t *thread) getsid(a args) int64 {
	pid := a.int(0)
	return int64(t.target(pid).session)
}

func (t *thread) setpgid(a args) int64 {
	pid, pgid := a.int(0), a.int(1)
	p := t.target(pid)
	require(pgid >= 0, syscall.EINVAL)
	p.group = cmp.Or(pgid, p.id)
	return 0
}

// setsid lets the first process succeed, which a supervisor would not have made the leader of a group.
func (t *thread) setsid(args) int64 {
	p := t.p
	require(p.group != p.id || p.id == p.k.firstID, syscall.EPERM)
	p.group, p.session = p.id, p.id
	return int64(p.id)
}

// niceZero is a nice value of 0, as the system call getpriority returns it.
const niceZero = 20

func (t *thread) schedGetparam(a args) int64 {
	param := a[1]
	return store(t, param, int32(0))
}

func (t *thread) getcpu(a args) int64 {
	cpu, node := a[0], a[1]
	offer(t, cpu, int32(0))
	return offer(t, node, int32(0))
}

func (t *thread) setName(name string) { t.name = name[:min(len(name), 15)] }

func (t *thread) prctl(a args) int64 {
	option, arg2 := a.int(0), a[1]
	if t.k.Image != nil {
		if result, answered := t.containerPrctl(option, arg2); answered {
			return result
		}
	}
	switch option {
	case unix.PR_SET_NAME:
		t.setName(t.text(arg2))
	case unix.PR_GET_NAME:
		var name [16]byte
		copy(name[:], t.name)
		store(t, arg2, name)
	case unix.PR_SET_PDEATHSIG:
		t.p.deathSignal = signalNumber(arg2)
	case unix.PR_GET_PDEATHSIG:
		store(t, arg2, t.p.deathSignal)
	case unix.PR_GET_DUMPABLE, unix.PR_GET_THP_DISABLE, unix.PR_GET_NO_NEW_PRIVS:
		return 1
	case unix.PR_GET_SECUREBITS, unix.PR_GET_KEEPCAPS:
	case unix.PR_CAP_AMBIENT:
		require(arg2 != unix.PR_CAP_AMBIENT_RAISE, syscall.EPERM)
	case unix.PR_CAPBSET_READ:
		require(arg2 <= unix.CAP_LAST_CAP, syscall.EINVAL)
	case unix.PR_SET_DUMPABLE, unix.PR_SET_TIMERSLACK, unix.PR_SET_NO_NEW_PRIVS, unix.PR_SET_THP_DISABLE,
		unix.PR_SET_VMA, unix.PR_SET_PTRACER, unix.PR_SET_KEEPCAPS: // no effect
	default:
		return t.unsupported(fmt.Sprint("prctl option ", option), syscall.EINVAL)
	}
	return 0
}

func (p *process) initLimits() {
	for i := range p.limits {
		p.limits[i] = unix.Rlimit{Cur: unix.RLIM_INFINITY, Max: unix.RLIM_INFINITY}
	}
	p.limits[unix.RLIMIT_STACK].Cur, p.limits[unix.RLIMIT_CORE].Cur = stackSize, 0
}

func (t *thread) getrlimit(a args) int64 {
	resource, rlim := a[0], a[1]
	return t.prlimit(args{0, resource, 0, rlim})
}

func (t *thread) setrlimit(a args) int64 {
	resource, rlim := a[0], a[1]
	return t.prlimit(args{0, resource, rlim})
}

// prlimit keeps all limits. RLIMIT_NOFILE, RLIMIT_FSIZE, RLIMIT_AS and RLIMIT_NPROC are enforced.
func (t *thread) prlimit(a args) int64 {
	pid := a.int(0)
	resource := a.int(1)
	newLimit := a[2]
	oldLimit := a[3]
	p := t.target(pid)
	require(0 <= resource && resource < len(p.limits), syscall.EINVAL)
	old := p.limits[resource]
	if newLimit != 0 {
		l := fetch[unix.Rlimit](t, newLimit)
		require(l.Cur <= l.Max, syscall.EINVAL)
		require(l.Max <= old.Max, syscall.EPERM) // only root may raise a hard limit
		p.limits[resource] = l
		if t.k.rules.Has(semantics.ResourceLimits) {
			t.k.kernel.Limit(p.files, resource, l.Cur)
		}
		if stack := t.p.space.at(stackTop - 1); stack != nil {
			t.growStack(*stack)
		}
	}
	return offer(t, oldLimit, old)
}

// mayGrow reports whether RLIMIT_AS lets the process map a range, once it has given up so many other bytes. The first
// thread's stack does not count: all of it is mapped here, but on Linux only the part in use.
func (p *process) mayGrow(from, to, freed uint64) bool {
	limit := p.limits[unix.RLIMIT_AS].Cur
	if limit == unix.RLIM_INFINITY || !p.k.rules.Has(semantics.ResourceLimits) {
		return true
	}
	var before, replaced uint64
	for _, r := range p.space.regions {
		if r.name != stackName {
			before += r.to - r.from
		}
	}
	for _, r := range p.space.overlap(from, to) {
		replaced += min(r.to, to) - max(r.from, from)
	}
	return to-from <= replaced+freed || before+(to-from-replaced-freed) <= limit
}
