package program

import (
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// startChild starts a process that dies with this one, in a group of its own. Pdeathsig does not reach its children,
// so they inherit a pipe that kills the group when its other end is closed. That end is returned, even with an error.
func startChild(cmd *exec.Cmd) (held *os.File, err error) {
	inherited, held, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer inherited.Close()
	cmd.ExtraFiles = append(cmd.ExtraFiles, inherited)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	done := make(chan error)
	parent() <- func() { done <- cmd.Start() }
	if err := <-done; err != nil {
		return held, err
	}
	for _, set := range [][2]int{{unix.F_SETOWN, -cmd.Process.Pid}, {unix.F_SETSIG, int(unix.SIGKILL)}, {unix.F_SETFL, unix.O_ASYNC}} {
		if _, err := unix.FcntlInt(inherited.Fd(), set[0], set[1]); err != nil {
			break // some sandboxes lack this, and Pdeathsig remains
		}
	}
	return held, nil
}

// parent runs functions on a thread that lives as long as this process, since Linux sends Pdeathsig when the
// starting thread ends. Its children get the same addresses in every run, unless a container forbids that.
var parent = sync.OnceValue(func() chan<- func() {
	const addrNoRandomize = 0x40000
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		unix.RawSyscall(unix.SYS_PERSONALITY, addrNoRandomize, 0, 0)
		for f := range work {
			f()
		}
	}()
	return work
})

// cpuTime is what a process has used, so that a loaded machine does not make it hang.
func cpuTime(pid int, elapsed time.Duration) time.Duration {
	const scheduled = 2 // as clock_getcpuclockid(3) encodes it
	var t unix.Timespec
	if unix.ClockGettime(int32(^pid<<3|scheduled), &t) != nil {
		return elapsed
	}
	return time.Duration(t.Nano())
}

// memoryFile returns a file for appending, or nil.
func memoryFile() *os.File {
	fd, err := unix.MemfdCreate("distsim", unix.MFD_CLOEXEC)
	if err != nil {
		return nil
	}
	if _, err := unix.FcntlInt(uintptr(fd), unix.F_SETFL, unix.O_APPEND); err != nil {
		unix.Close(fd)
		return nil
	}
	return os.NewFile(uintptr(fd), "output")
}
