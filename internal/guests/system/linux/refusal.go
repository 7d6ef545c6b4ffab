//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// refuse fails a call that is not simulated, and reports that once for each package that makes it.
func (s *system) refuse(what string, e errno) (int, errno) {
	what += " (called by " + s.callingPackage() + ")"
	if !s.refused[what] {
		s.refused[what] = true
		s.emit(&wire.Message{Kind: wire.Refused, Name: what})
	}
	return 0, e
}

// callingPackage is the innermost one on the stack, apart from the standard library and golang.org/x/sys.
func (s *system) callingPackage() string {
	if s.native != nil {
		return s.native.caller()
	}
	var pcs [64]uintptr
	for i := range hooks.Runtime.Callers(pcs[:]) {
		if l := s.source.first(pcs[i : i+1]); l != nil {
			if name := packageOf(l.name); !startsWith(name, "golang.org/x/sys/") {
				return name
			}
		}
	}
	return "the standard library"
}

// packageOf turns example.com/lib@v1.2.0/wal/log.go:41 into example.com/lib/wal.
func packageOf(line string) string {
	dir := []byte(line)
	for len(dir) > 0 && dir[len(dir)-1] != '/' {
		dir = dir[:len(dir)-1]
	}
	if at := slices.Index(dir, '@'); at >= 0 {
		dir = slices.Delete(dir, at, at+slices.Index(dir[at:], '/'))
	}
	return string(dir[:max(len(dir)-1, 0)])
}

// shortName is that of a system call in the manual pages; "" or "-" if there is none.
func shortName(trap uintptr) string {
	if trap >= firstCommonCall {
		return nthWord(commonCalls, trap-firstCommonCall)
	}
	return nthWord(archCalls, trap)
}

// callName names a system call for people.
func callName(trap uintptr) string {
	name := shortName(trap)
	switch name {
	case "", "-":
		return "the unknown system call " + itoa(int(uint32(trap))) + " of linux/" + archName
	case "clone", "clone3", "fork", "vfork", "execve", "execveat":
		return "starting a process"
	}
	return "the system call " + name
}

// nthWord counts from 0 in a list of words that each end in a space. It returns "" if there are fewer.
func nthWord(list string, n uintptr) string {
	start := 0
	for i := range len(list) {
		if list[i] != ' ' {
			continue
		}
		if n == 0 {
			return list[start:i]
		}
		n, start = n-1, i+1
	}
	return ""
}

// From this number on, all architectures have the same system calls.
const firstCommonCall = 424

const commonCalls = "" +
	"pidfd_send_signal io_uring_setup io_uring_enter io_uring_register open_tree move_mount fsopen fsconfig fsmount " +
	"fspick pidfd_open clone3 close_range openat2 pidfd_getfd faccessat2 process_madvise epoll_pwait2 mount_setattr " +
	"quotactl_fd landlock_create_ruleset landlock_add_rule landlock_restrict_self memfd_secret process_mrelease " +
	"futex_waitv set_mempolicy_home_node cachestat fchmodat2 map_shadow_stack futex_wake futex_wait futex_requeue " +
	"statmount listmount lsm_get_self_attr lsm_set_self_attr lsm_list_modules mseal setxattrat getxattrat " +
	"listxattrat removexattrat open_tree_attr file_getattr file_setattr listns rseq_slice_yield "
