package child

import (
	"os"
	"runtime"
	"syscall"
)

// startTied starts a command that dies with this process. Pdeathsig does not reach its descendants, so the
// pipe that they inherit kills the group when our end is closed.
func (c *Cmd) startTied(inherited *os.File) error {
	c.SysProcAttr.Pdeathsig = syscall.SIGKILL
	done := make(chan error)
	parent() <- func() {
		if c.FixedAddresses {
			const addrNoRandomize = 0x40000
			before, _, _ := syscall.RawSyscall(syscall.SYS_PERSONALITY, addrNoRandomize, 0, 0)
			defer syscall.RawSyscall(syscall.SYS_PERSONALITY, before, 0, 0)
		}
		done <- c.Cmd.Start()
	}
	if err := <-done; err != nil || c.Foreground {
		return err
	}
	for _, set := range [][2]int{{syscall.F_SETOWN, -c.Process.Pid}, {syscall.F_SETSIG, int(syscall.SIGKILL)}, {syscall.F_SETFL, syscall.O_ASYNC}} {
		if _, _, errno := syscall.Syscall(syscall.SYS_FCNTL, inherited.Fd(), uintptr(set[0]), uintptr(set[1])); errno != 0 {
			break // some sandboxes lack this, and Pdeathsig remains
		}
	}
	return nil
}

// starts is read by the thread that starts children; nil while there are none. The lock of owned guards it.
var starts chan func()

// parent runs functions on a thread that outlives all children, since Linux sends Pdeathsig when the starting thread ends.
func parent() chan<- func() {
	if starts == nil {
		starts = make(chan func())
		go func(work <-chan func()) {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			for f := range work {
				f()
			}
		}(starts)
	}
	return starts
}

// untie follows the end of the last child, so that a finished test leaves no goroutine.
func untie() {
	if starts != nil {
		close(starts)
		starts = nil
	}
}
