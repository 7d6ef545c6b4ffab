//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// The results of a seccomp filter; see seccomp(2).
const (
	seccompAllow = 0x7fff0000
	seccompZero  = 0x00050000 // SECCOMP_RET_ERRNO with 0: the call returns 0
	seccompTrap  = 0x00030000 // SIGSYS, which crashes a Go program with its stack
)

// filter is not on a stack, which could move before the real system has read it.
var filter syscall.SockFprog

// harmless are the calls that return 0 in assembly code, as they cannot fail.
var harmless = [...]uint32{
	syscall.SYS_GETPID, syscall.SYS_GETPPID, syscall.SYS_GETTID, syscall.SYS_UMASK,
	syscall.SYS_GETUID, syscall.SYS_GETEUID, syscall.SYS_GETGID, syscall.SYS_GETEGID,
}

// answersAssembly makes an ordinary call of one that has wire.InAssembly, or reports that its result is 0.
func (s *system) answersAssembly(c *call) bool {
	c.Trap &^= wire.InAssembly
	if c.Trap == syscall.SYS_EXIT_GROUP {
		s.exit(c.int32(0))
	}
	return !s.rules.Has(semantics.InfallibleCalls) && slices.Contains(harmless[:], uint32(c.Trap))
}

// confine stops the system calls that assembly code makes past the hooks. It does nothing where seccomp
// is not available, as under qemu. A guest with a meter may read the real clocks.
func confine(metered bool) {
	const (
		load   = syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS
		equal  = syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K
		result = syscall.BPF_RET | syscall.BPF_K

		noNewPrivs, modeFilter = 38, 2
	)
	code := []syscall.SockFilter{
		{Code: load, K: 4}, // the architecture
		{Code: equal, K: auditArch, Jt: 1},
		{Code: result, K: seccompTrap},
		{Code: load, K: 0}, // the number of the call
	}
	rule := func(outcome uint32, traps ...uint32) {
		for i, trap := range traps {
			code = append(code, syscall.SockFilter{Code: equal, K: trap, Jt: uint8(len(traps) - 1 - i)})
		}
		code[len(code)-1].Jf = 1
		code = append(code, syscall.SockFilter{Code: result, K: outcome})
	}
	if hooks.Runtime.Hide != nil { // the race detector reads the clock, and writes its reports
		const firstArgument = 16
		rule(seccompAllow, syscall.SYS_CLOCK_GETTIME, syscall.SYS_GETTIMEOFDAY)
		code = append(code, []syscall.SockFilter{
			{Code: equal, K: syscall.SYS_WRITE, Jf: 4}, {Code: load, K: firstArgument},
			{Code: equal, K: detectorOutput, Jf: 1}, {Code: result, K: seccompAllow}, {Code: result, K: seccompTrap},
		}...)
	}
	if metered {
		rule(seccompAllow, syscall.SYS_CLOCK_GETTIME)
	}
	// The runtime and the mailbox need these.
	rule(seccompAllow, syscall.SYS_FUTEX, syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MADVISE,
		syscall.SYS_MPROTECT, syscall.SYS_PRCTL,
		syscall.SYS_RT_SIGRETURN, syscall.SYS_RT_SIGPROCMASK, syscall.SYS_RT_SIGACTION, syscall.SYS_RESTART_SYSCALL,
		syscall.SYS_SCHED_YIELD, syscall.SYS_NANOSLEEP, syscall.SYS_MINCORE, syscall.SYS_EXIT, syscall.SYS_EXIT_GROUP)
	rule(seccompZero, harmless[:]...)
	code = append(code, syscall.SockFilter{Code: result, K: seccompTrap})

	filter = syscall.SockFprog{Len: uint16(len(code)), Filter: &code[0]}
	hooks.Runtime.Syscall(syscall.SYS_PRCTL, noNewPrivs, 1, 0, 0, 0, 0)
	hooks.Runtime.Syscall(syscall.SYS_PRCTL, syscall.PR_SET_SECCOMP,
		modeFilter, uintptr(unsafe.Pointer(&filter)), 0, 0, 0)
}
