//go:build linux && (amd64 || arm64)

package process

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracer"
)

// NewTracer prepares the process that runs a native program.
func NewTracer(n Native) *Process { return &Process{command: Command{Limit: -1}, native: &n} }

// Supply leaves a batch in the mailbox for the next Answer. It must fit into wire.Mailbox.Answer.
func (p *Process) Supply(batch []byte) {
	p.mailbox.AnswerLen = uint32(copy(p.mailbox.Answer[:], batch))
}

// notes is the file behind wire.NotesFD.
var notes = sync.OnceValues(func() (int, error) {
	fd, err := unix.MemfdCreate("distsim-notes", unix.MFD_CLOEXEC)
	if err == nil {
		_, err = unix.FcntlInt(uintptr(fd), unix.F_SETFL, unix.O_APPEND)
	}
	return fd, err
})

func (n *Native) start(mailbox int) (pid int, err error) {
	fd, err := notes()
	if err != nil {
		return 0, err
	}
	c := tracer.Config{Args: len(n.Args), Mounts: n.Mounts, Seed: n.Seed, Hang: n.Limit, Log: os.Getenv("SIM_STRACE"), Processor: Processor(), ExactPaths: n.ExactPaths}
	c.Dir, c.Beside, c.Layer = n.Dir, n.Beside, n.Layer
	c.Health = n.Health
	c.Tracks = n.Tracks
	c.Image, c.Volumes, c.Memory = n.Image, n.Volumes, n.Memory
	c.ReadOnly, c.Folders = n.ReadOnly, n.Folders
	c.Cache, c.Records, c.Prelude = n.Cache, n.Records, n.Prelude
	return startTracer(c, slices.Concat(n.Args, n.Env), []uintptr{stderr, stderr, stderr, wire.MailboxFD: uintptr(mailbox), stderr, wire.NotesFD: uintptr(fd)})
}

// startTracer passes on the environment, since packages of the user may be initialized before the tracer. The
// program sees none of it. Of two equal names the first counts.
func startTracer(c tracer.Config, args []string, files []uintptr) (pid int, err error) {
	config, _ := json.Marshal(c) // it has only strings and numbers
	env := []string{tracer.Env + "=" + string(config), "GOMAXPROCS=1", "GOGC=400", "GODEBUG=asyncpreemptoff=1"}
	return forkExec("/proc/self/exe", append([]string{"distsim-tracer"}, args...), append(env, os.Environ()...), files, tracerSlack)
}

// tracerSlack slows down the monitor thread of Go's runtime, which would wake a hundred times a second in each tracer,
// and preempt its only goroutine. A tracer has no real timer of its own.
const tracerSlack = 200 * time.Millisecond

// dismiss lets a tracer reap its children, so that they leave no zombies and their CPU time counts as ours.
func (p *Process) dismiss() {
	if p.pid != 0 && atomic.LoadUint32(&p.mailbox.Turn) == wire.HostsTurn {
		p.mailbox.Errno = wire.Quit
		p.handOver(true)
		p.reap(0)
	}
}

// CanTrace says why native programs cannot run here, or returns nil. The error matches errors.ErrUnsupported if
// the reason is the platform or its permissions.
var CanTrace = sync.OnceValue(func() error {
	if runtime.GOARCH != "amd64" {
		return otherPlatform
	}
	return probe(tracer.Processor{})
})

// Processor is that of this machine. It is fixed only if a probe has seen cpuid fault.
var Processor = sync.OnceValue(func() tracer.Processor {
	p := tracer.RealProcessor()
	if p.Fixed && probe(p) != nil {
		p.Fixed, p.Faults = false, false
	}
	return p
})

func probe(cpu tracer.Processor) error {
	r, w, err := os.Pipe()
	if err != nil {
		return err
	}
	defer r.Close()
	var p Process
	p.pid, err = startTracer(tracer.Config{Probe: true, Processor: cpu}, nil, []uintptr{stderr, stderr, stderr, wire.MailboxFD: w.Fd()})
	if w.Close(); err != nil {
		return fmt.Errorf("the tracer %s", failed(err).End.Trouble)
	}
	refused, _ := io.ReadAll(r) // the status tells of a failure too
	status, _ := p.reap(0)
	if strings.HasSuffix(status, syscall.SIGSYS.String()) {
		refused = []byte("a seccomp filter kills the tracer")
	}
	switch {
	case len(refused) > 0:
		return guests.TracingRefused(fmt.Sprintf("native programs need ptrace, seccomp and an executable memfd, which this machine refuses (%s); "+
			"run the test outside strace, with kernel.yama.ptrace_scope at most 1, and in a container with --cap-add=SYS_PTRACE; "+
			"to let go test skip such tests, set %s=1", refused, guests.SkipEnv))
	case status != "exit status 0":
		return fmt.Errorf("the tracer, which is this executable started again, has ended with %s; see what it has printed", status)
	}
	return nil
}
