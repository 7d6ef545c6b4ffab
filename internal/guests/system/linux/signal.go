//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// initSignals lets a process signal itself, as many do to end after their handler has run. Only package os/signal
// can install a handler.
func (s *system) initSignals() {
	s.answer(0, 0, syscall.SYS_RT_SIGACTION, syscall.SYS_RT_SIGPROCMASK)
	s.calls[syscall.SYS_KILL] = func(c *call) (int, errno) {
		target, sig := c.int32(0), c.int(1)
		return s.kill(target, sig)
	}
	s.calls[syscall.SYS_TGKILL] = func(c *call) (int, errno) {
		tgid, tid := c.int32(0), c.int32(1) // all goroutines are one thread
		sig := c.int(2)
		if s.lacksProcess(tid) {
			return 0, syscall.ESRCH
		}
		return s.kill(tgid, sig)
	}
}

func (s *system) kill(target, signal int) (int, errno) {
	switch {
	case signal < 0 || signal > 64:
		return 0, syscall.EINVAL
	case target != s.pid && target != -s.pid && target != 0:
		return 0, syscall.ESRCH
	case signal != 0:
		s.signal(syscall.Signal(signal))
	}
	return 0, 0
}

// signal does not return if it ends the process. A Go program ignores the signals that are not listed here.
func (s *system) signal(n syscall.Signal) {
	if n != syscall.SIGKILL && hooks.Runtime.Signal(uint32(n)) {
		return
	}
	switch n {
	case syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGABRT, syscall.SIGKILL, syscall.SIGTERM:
		s.flushDisk()
		s.send(&wire.Message{Kind: wire.Exit, ID: int64(n), Data: stacks(false)})
	}
}
