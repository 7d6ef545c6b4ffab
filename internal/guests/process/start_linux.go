//go:build linux && (amd64 || arm64)

package process

import (
	"fmt"
	"os/exec"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/wire"
)

// start runs the executable through its open file, so a build that has replaced it since does no harm.
func (c *Command) start(mailbox int) (pid int, err error) {
	const executable = "/proc/self/fd/4"
	path, args := executable, c.Args
	if c.Emulator != nil {
		if path, err = exec.LookPath(c.Emulator[0]); err != nil {
			return 0, err
		}
		args = slices.Concat(c.Emulator, []string{"-0", args[0], executable}, args[1:])
	}
	env := append(slices.Clip(c.Env), fmt.Sprintf("DISTSIM_SEED=%016x", c.Seed))
	files := []uintptr{stderr, stderr, stderr, wire.MailboxFD: uintptr(mailbox), c.Executable.Fd()}
	if c.Counters != nil {
		files = append(files, c.Counters.Fd())
	}
	return forkExec(path, args, env, files, 0)
}

// stderr is for what goes wrong before the guest has mapped its mailbox.
const stderr = 2

// forkExec starts a child in a group of its own, where it does not take Ctrl-C for a crash. Its timers may be late by
// slack, or for 0 by the usual time.
func forkExec(path string, args, env []string, files []uintptr, slack time.Duration) (pid int, err error) {
	attr := &syscall.ProcAttr{Env: env, Files: files, Sys: &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}}
	done := make(chan struct{})
	parent() <- func() {
		_ = unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(slack), 0, 0, 0) // without it the child only takes more CPU time
		pid, err = syscall.ForkExec(path, args, attr)
		close(done)
	}
	<-done
	return pid, err
}

// parent runs functions on a thread that lives as long as this process. Linux sends Pdeathsig when the
// thread ends that started the child.
var parent = sync.OnceValue(func() chan<- func() {
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		for f := range work {
			f()
		}
	}()
	return work
})

// A mailbox is used by one process after another.
type mailbox struct {
	*wire.Mailbox
	fd int
}

var spare struct {
	sync.Mutex
	mailboxes []*mailbox
}

func takeMailbox() (*mailbox, error) {
	spare.Lock()
	defer spare.Unlock()
	if n := len(spare.mailboxes) - 1; n >= 0 {
		m := spare.mailboxes[n]
		spare.mailboxes = spare.mailboxes[:n]
		return m, nil
	}
	const size = unsafe.Sizeof(wire.Mailbox{})
	fd, err := unix.MemfdCreate("distsim", unix.MFD_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("memfd_create: %w", err)
	}
	var memory []byte
	if err = unix.Ftruncate(fd, int64(size)); err == nil {
		memory, err = unix.Mmap(fd, 0, int(size), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	}
	if err != nil {
		unix.Close(fd)
		return nil, fmt.Errorf("shared memory: %w", err)
	}
	return &mailbox{(*wire.Mailbox)(unsafe.Pointer(&memory[0])), fd}, nil
}

func (m *mailbox) release() {
	spare.Lock()
	defer spare.Unlock()
	spare.mailboxes = append(spare.mailboxes, m)
}
