//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// Every guest is a process of the user root, on a machine of the same size.
const (
	lowestPID = 100
	parentPID = 1
	memory    = 8 << 30
	cpuCount  = 4
)

const sysPidfdOpen = 434 // on every architecture

// initProcess registers the calls about the process and its machine.
func (s *system) initProcess() {
	s.calls[syscall.SYS_GETPID] = s.getpid
	s.calls[syscall.SYS_GETTID] = s.getpid
	s.answer(parentPID, 0, syscall.SYS_GETPPID)
	s.calls[syscall.SYS_GETPGID] = s.getpgid
	s.answer(0, 0, syscall.SYS_GETUID, syscall.SYS_GETEUID, syscall.SYS_GETGID, syscall.SYS_GETEGID)
	s.answer(0, 0, syscall.SYS_GETGROUPS, syscall.SYS_SCHED_YIELD)
	s.answer(0, 0, syscall.SYS_MLOCK, syscall.SYS_MUNLOCK, syscall.SYS_MLOCKALL, syscall.SYS_MUNLOCKALL)
	s.answer(0, syscall.ENOSYS, sysPidfdOpen) // package os tries it before it starts a process
	s.calls[sysGetrandom] = func(c *call) (int, errno) { return fillRandom(c.bytes(0)) }
	s.calls[syscall.SYS_UNAME] = s.uname
	s.calls[syscall.SYS_SYSINFO] = sysinfo
	s.calls[syscall.SYS_GETRUSAGE] = getrusage
	s.initLimits()
	s.calls[syscall.SYS_SCHED_GETAFFINITY] = s.affinity
	s.calls[syscall.SYS_GETTIMEOFDAY] = gettimeofday
	s.calls[syscall.SYS_CLOCK_GETTIME] = s.clockGettime
	s.calls[syscall.SYS_NANOSLEEP] = nanosleep

	syscall.Unsetenv("DISTSIM_SEED")
	if name, ok := syscall.Getenv(wire.FuncEnv); ok { // until that Func replaces it
		hooks.Main = func() {
			panic("the guest.Func at " + name + " does not exist in the guest's build of the package")
		}
	}
}

// lacksProcess reports whether a call about a process id must fail with ESRCH; 0 stands for the caller.
// Only the tracer knows the processes of a native program.
func (s *system) lacksProcess(id int) bool {
	return s.rules.Has(semantics.OtherProcesses) && s.native == nil && id != 0 && id != s.pid && id != parentPID
}

func (s *system) getpid(*call) (int, errno) { return s.pid, 0 }

// getpgid has the guest lead a group of its own.
func (s *system) getpgid(c *call) (int, errno) {
	switch id := c.int32(0); {
	case s.lacksProcess(id):
		return 0, syscall.ESRCH
	case id == parentPID && s.rules.Has(semantics.OtherProcesses):
		return parentPID, 0
	}
	return s.pid, 0
}

func (s *system) uname(c *call) (int, errno) {
	u := (*[6][65]byte)(c.pointer(0))
	*u = [6][65]byte{}
	for i, field := range [...]string{"Linux", s.hostname, "6.1.0", "distsim", machineName} {
		copy(u[i][:], field)
	}
	return 0, 0
}

func sysinfo(c *call) (int, errno) {
	*(*syscall.Sysinfo_t)(c.pointer(0)) = syscall.Sysinfo_t{
		Uptime: hooks.Mono / 1e9, Totalram: memory, Freeram: memory / 2, Procs: 1, Unit: 1,
	}
	return 0, 0
}

func getrusage(c *call) (int, errno) {
	*(*syscall.Rusage)(c.pointer(1)) = syscall.Rusage{}
	return 0, 0
}

func (s *system) affinity(c *call) (int, errno) {
	id := c.int32(0)
	cpusetsize, mask := c.int(1), (*uint64)(c.pointer(2))
	switch {
	case cpusetsize < 8:
		return 0, syscall.EINVAL
	case s.lacksProcess(id):
		return 0, syscall.ESRCH
	}
	*mask = 1<<cpuCount - 1
	return 8, 0
}

func wallClock() int64 { return hooks.Mono + hooks.WallOffset }

func gettimeofday(c *call) (int, errno) {
	if p := c.pointer(0); p != nil {
		*(*syscall.Timeval)(p) = syscall.NsecToTimeval(wallClock())
	}
	return 0, 0
}

func (s *system) clockGettime(c *call) (int, errno) {
	const realtime, monotonic, monotonicRaw, realtimeCoarse, monotonicCoarse, boottime = 0, 1, 4, 5, 6, 7
	clockID, to := c.int(0), (*syscall.Timespec)(c.pointer(1))
	if !isFree() {
		hooks.Mono++ // as in time.Now
	}
	switch clockID {
	case realtime, realtimeCoarse:
		*to = syscall.NsecToTimespec(wallClock())
	case monotonic, monotonicRaw, monotonicCoarse, boottime:
		*to = syscall.NsecToTimespec(hooks.Mono)
	default:
		return s.refuse("clock_gettime for CPU time", syscall.EINVAL)
	}
	return 0, 0
}

func nanosleep(c *call) (int, errno) {
	d := (*syscall.Timespec)(c.pointer(0)).Nano()
	if d < 0 {
		return 0, syscall.EINVAL
	}
	hooks.Runtime.Park(hooks.Mono + min(d, 1<<61))
	return 0, 0
}
