//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
)

// credentials are those of a process; see credentials(7). They say who owns its new files, and deny no access.
type credentials struct {
	uids, gids ids
	groups     []uint32

	effective, permitted, inheritable, bounding capabilities
	keepsCapabilities, noNewPrivileges          bool
}

type ids struct{ real, effective, saved uint32 }

func (i ids) has(id uint32) bool { return id == i.real || id == i.effective || id == i.saved }

type capabilities uint64

// containerCapabilities are those that Docker leaves to root.
const containerCapabilities capabilities = 1<<unix.CAP_CHOWN | 1<<unix.CAP_DAC_OVERRIDE | 1<<unix.CAP_FOWNER | 1<<unix.CAP_FSETID |
	1<<unix.CAP_KILL | 1<<unix.CAP_SETGID | 1<<unix.CAP_SETUID | 1<<unix.CAP_SETPCAP | 1<<unix.CAP_NET_BIND_SERVICE |
	1<<unix.CAP_NET_RAW | 1<<unix.CAP_SYS_CHROOT | 1<<unix.CAP_MKNOD | 1<<unix.CAP_AUDIT_WRITE | 1<<unix.CAP_SETFCAP

func (c *credentials) can(capability int) bool { return c.effective>>capability&1 == 1 }

// InGroup implements linux.Tracer.
func (k *tracer) InGroup(gid uint32) bool {
	return k.running != nil && slices.Contains(k.running.p.groups, gid)
}

// Privileged implements linux.Tracer.
func (k *tracer) Privileged() bool {
	const overriding = 1<<unix.CAP_CHOWN | 1<<unix.CAP_DAC_OVERRIDE | 1<<unix.CAP_FOWNER
	return k.running == nil || k.running.p.effective&overriding != 0
}

// firstCredentials are those of a process without a parent, before its execve.
func (k *tracer) firstCredentials() credentials {
	if k.Image == nil {
		user := ids{UserID, UserID, UserID}
		return credentials{uids: user, gids: user, noNewPrivileges: true}
	}
	u := k.Image.User
	return credentials{uids: ids{u.UID, u.UID, u.UID}, gids: ids{u.GID, u.GID, u.GID}, groups: u.Groups, bounding: containerCapabilities}
}

// execute applies the set-user-ID and set-group-ID bits of a program, and gives root its capabilities.
func (p *process) execute(program linux.File) {
	mode, uid, gid := program.Owner()
	if mode&unix.S_ISUID != 0 && !p.noNewPrivileges {
		p.uids.effective = uid
	}
	if mode&unix.S_ISGID != 0 && mode&unix.S_IXGRP != 0 && !p.noNewPrivileges {
		p.gids.effective = gid
	}
	p.uids.saved, p.gids.saved = p.uids.effective, p.gids.effective
	p.permitted, p.effective, p.keepsCapabilities = 0, 0, false
	if p.uids.has(0) {
		p.permitted = p.bounding | p.inheritable
	}
	if p.uids.effective == 0 {
		p.effective = p.permitted
	}
	p.ownFiles()
}

func (p *process) ownFiles() { p.k.kernel.SetOwner(p.files, p.uids.effective, p.gids.effective) }

// hasOtherIDs is AT_SECURE.
func (c *credentials) hasOtherIDs() bool {
	return c.uids.real != c.uids.effective || c.gids.real != c.gids.effective
}

// An idKind is users or groups.
type idKind struct {
	of         func(*credentials) *ids
	capability int
}

var (
	users  = idKind{func(c *credentials) *ids { return &c.uids }, unix.CAP_SETUID}
	groups = idKind{func(c *credentials) *ids { return &c.gids }, unix.CAP_SETGID}
)

func (k idKind) getReal(t *thread, _ args) int64      { return int64(k.of(&t.p.credentials).real) }
func (k idKind) getEffective(t *thread, _ args) int64 { return int64(k.of(&t.p.credentials).effective) }

func (k idKind) getAll(t *thread, a args) int64 {
	own := k.of(&t.p.credentials)
	store(t, a[0], own.real)
	store(t, a[1], own.effective)
	return store(t, a[2], own.saved)
}

// unchanged is the argument that leaves an id alone.
const unchanged = 1<<32 - 1

// set is setuid and setgid.
func (k idKind) set(t *thread, a args) int64 {
	if t.p.can(k.capability) {
		return k.setAll(t, args{a[0], a[0], a[0]})
	}
	return k.setAll(t, args{unchanged, a[0], unchanged})
}

// setTwo is setreuid and setregid.
func (k idKind) setTwo(t *thread, a args) int64 {
	real, effective := uint32(a[0]), uint32(a[1])
	own := k.of(&t.p.credentials)
	saves := real != unchanged || effective != unchanged && effective != own.real
	switch {
	case !saves:
		return k.setAll(t, args{a[0], a[1], unchanged})
	case effective == unchanged:
		return k.setAll(t, args{a[0], a[1], uint64(own.effective)})
	}
	return k.setAll(t, args{a[0], a[1], a[1]})
}

// setAll is setresuid and setresgid. C libraries and Go make the call in each thread, and its repetitions succeed.
func (k idKind) setAll(t *thread, a args) int64 {
	p := t.p
	own, before := k.of(&p.credentials), p.uids
	next := *own
	for i, field := range [...]*uint32{&next.real, &next.effective, &next.saved} {
		if id := uint32(a[i]); id != unchanged {
			require(p.can(k.capability) || own.has(id), syscall.EPERM)
			require(id < 1<<31, syscall.EINVAL)
			*field = id
		}
	}
	*own = next
	p.followUser(before)
	p.ownFiles()
	return 0
}

// followUser adapts the capabilities to a change of the user ids; see capabilities(7).
func (c *credentials) followUser(before ids) {
	if before.has(0) && !c.uids.has(0) && !c.keepsCapabilities {
		c.permitted, c.effective = 0, 0
	}
	switch was, is := before.effective == 0, c.uids.effective == 0; {
	case was && !is:
		c.effective = 0
	case is && !was:
		c.effective = c.permitted
	}
}

func (t *thread) setgroups(a args) int64 {
	const most = 1 << 16
	size, list := a.int(0), a[1]
	require(t.p.can(unix.CAP_SETGID), syscall.EPERM)
	require(0 <= size && size <= most, syscall.EINVAL)
	all := make([]uint32, size)
	if size > 0 {
		t.read(list, sliceBytes(all))
	}
	t.p.groups = all
	return 0
}

func (t *thread) getgroups(a args) int64 {
	size, list := a.int(0), a[1]
	if all := t.p.groups; size != 0 && len(all) > 0 {
		require(size >= len(all), syscall.EINVAL)
		t.write(list, sliceBytes(slices.Sorted(slices.Values(all))))
	}
	return int64(len(t.p.groups))
}

// capget reports those of the caller, whichever process it asks about. All of them are in the first word.
func (t *thread) capget(a args) int64 {
	header, data := a[0], a[1]
	own := unix.CapUserData{Effective: uint32(t.p.effective), Permitted: uint32(t.p.permitted), Inheritable: uint32(t.p.inheritable)}
	if fetch[uint32](t, header) == unix.LINUX_CAPABILITY_VERSION_1 {
		return offer(t, data, own)
	}
	store(t, header, uint32(unix.LINUX_CAPABILITY_VERSION_3))
	return offer(t, data, [2]unix.CapUserData{own})
}

func (t *thread) capset(a args) int64 {
	if t.k.Image == nil {
		return t.unsupported("the system call capset", syscall.ENOSYS)
	}
	p, data := t.p, fetch[unix.CapUserData](t, a[1])
	effective, permitted, inheritable := capabilities(data.Effective), capabilities(data.Permitted), capabilities(data.Inheritable)
	require(permitted&^p.permitted == 0 && effective&^permitted == 0 && inheritable&^(p.inheritable|p.bounding) == 0, syscall.EPERM)
	p.effective, p.permitted, p.inheritable = effective, permitted, inheritable
	return 0
}

// containerPrctl answers the options of prctl that differ in a node with an image, and reports whether it has.
func (t *thread) containerPrctl(option int, arg2 uint64) (result int64, answered bool) {
	p := t.p
	switch option {
	case unix.PR_CAPBSET_READ:
		require(arg2 <= unix.CAP_LAST_CAP, syscall.EINVAL)
		return int64(p.bounding >> arg2 & 1), true
	case unix.PR_CAPBSET_DROP:
		require(p.can(unix.CAP_SETPCAP), syscall.EPERM)
		require(arg2 <= unix.CAP_LAST_CAP, syscall.EINVAL)
		p.bounding &^= 1 << arg2
	case unix.PR_SET_KEEPCAPS:
		p.keepsCapabilities = arg2 != 0
	case unix.PR_GET_KEEPCAPS:
		return oneIf(p.keepsCapabilities), true
	case unix.PR_SET_NO_NEW_PRIVS:
		p.noNewPrivileges = true
	case unix.PR_GET_NO_NEW_PRIVS:
		return oneIf(p.noNewPrivileges), true
	case unix.PR_SET_CHILD_SUBREAPER:
		p.adopts = arg2 != 0
	case unix.PR_GET_CHILD_SUBREAPER:
		store(t, arg2, int32(oneIf(p.adopts)))
	default:
		return 0, false
	}
	return 0, true
}

func oneIf(holds bool) int64 {
	if holds {
		return 1
	}
	return 0
}

// column is a line of /proc/PID/status.
func (i ids) column() string { return fmt.Sprintf("\t%d\t%d\t%d\t%[2]d", i.real, i.effective, i.saved) }

// containerStatus has the further lines that scripts of images read there.
func (c *credentials) containerStatus() string {
	return fmt.Sprintf("Groups:\t%s\nCapInh:\t%016x\nCapPrm:\t%016x\nCapEff:\t%016x\nCapBnd:\t%016x\nCapAmb:\t%016x\nNoNewPrivs:\t%d\n",
		strings.Trim(fmt.Sprint(c.groups), "[]"), c.inheritable, c.permitted, c.effective, c.bounding, 0, oneIf(c.noNewPrivileges))
}
