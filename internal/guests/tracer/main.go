//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
	"distsim/internal/semantics"
)

// A tracer is the state of one incarnation.
type tracer struct {
	Config
	kernel *linux.Kernel // nil in a probe
	rules  semantics.Rules
	realSide
	scheduler
	shared sharedMemory
	mounts mounts
	code   code
	health healthCheck

	computing computing
	failed    failedCall
	random    stream // of the program

	processes     []*process // oldest first, with those that have ended and await their parents
	firstID       int
	lastID        int
	futexes       []*futexWaiter
	signalReaders []*signalReader
	segments      []*segment
	semaphores    []*semaphoreSet
	table         [callLimit]entry
	events        []wire.Message // that have yet to be handled
	log           *bufio.Writer  // nil: none
}

type errno = syscall.Errno

// init does not return in a tracer.
func init() {
	config := os.Getenv(Env)
	if config == "" {
		return
	}
	runtime.LockOSThread() // ptrace ties a tracee to one thread
	k := &tracer{}
	if err := json.Unmarshal([]byte(config), &k.Config); err != nil || k.Args >= len(os.Args) {
		fmt.Fprintf(os.Stderr, "the variable %s is for distsim's own use; unset it\n", Env)
		os.Exit(2)
	}
	if k.Probe {
		k.probe()
	}
	k.main(os.Args[1:1+k.Args], os.Args[1+k.Args:])
}

func (k *tracer) main(argv, env []string) {
	k.setHooks()
	files := k.boot()
	k.firstID = k.kernel.FirstProcess()
	k.lastID = k.firstID - 1
	k.rules = k.kernel.Rules()
	k.processor = k.Processor
	if !k.rules.Has(semantics.FixedCPUID) {
		k.Processor = Processor{}
	}
	defer k.reportBug()
	k.initTable()
	k.openLog()
	k.startMachine()
	k.inherit()
	k.mountAll()
	if slices.Contains(env, wire.AssertionDirEnv) {
		k.kernel.MakeAssertionDir()
	}
	if k.rules.Has(semantics.HistoryFile) && slices.ContainsFunc(env, func(v string) bool { return strings.HasPrefix(v, wire.NodeEnv) }) {
		k.kernel.MakeHistoryDevice()
	}
	first := k.newProcess(nil)
	first.files = files
	first.limits[unix.RLIMIT_NOFILE] = unix.Rlimit{Cur: k.kernel.FirstLimit(), Max: k.kernel.FirstLimit()}
	k.running = k.newThread(first, first.id)
	k.enterDir()
	if k.Health.Command != nil {
		k.initHealthCheck(first, env)
	}
	k.start(argv, env)
	if k.Beside != nil {
		k.newBeside(first.limits)
		k.start(k.Beside, env)
	}
	for {
		k.step()
	}
}

// boot returns the files of the first process. An image has those without an owner belong to root.
func (k *tracer) boot() (files *linux.Files) {
	if k.Image == nil {
		k.kernel, files = linux.Boot(k, UserID, false)
		return files
	}
	k.kernel, files = linux.Boot(k, 0, true)
	if !k.Image.Init {
		k.kernel.BecomeInit()
	}
	return files
}

// newBeside makes a process without a parent the running one. It gets a copy of the files that were entered last.
func (k *tracer) newBeside(limits limits) *process {
	p := k.newProcess(nil)
	p.files = k.kernel.Fork(p.id)
	p.limits, p.space = limits, new(space)
	k.running = k.newThread(p, p.id)
	k.kernel.Enter(p.files)
	return p
}

func (k *tracer) enterDir() {
	if k.Dir == "" {
		return
	}
	name := append([]byte(k.Dir), 0)
	call := hooks.Call{Trap: unix.SYS_CHDIR, Stack: [6]unsafe.Pointer{unsafe.Pointer(&name[0])}}
	if _, e := k.kernel.Call(&call); e != 0 {
		k.trouble("cannot change to its working directory %s: %v", k.Dir, e)
	}
}

// start loads a program into the running thread.
func (k *tracer) start(argv, env []string) {
	if missing, e := k.running.execInPath(argv, env); e != 0 {
		k.cannotStart(missing, e)
	}
}

func (k *tracer) cannotStart(file string, e errno) {
	remedy := "it must be an executable for linux/amd64, or a script with a #! line"
	switch {
	case e == syscall.ENOENT && k.Image != nil:
		remedy = "name a program that its image has, in PATH or by its path"
	case e == syscall.ENOENT:
		remedy = "install it, or mount its folder in the node"
	}
	k.trouble("cannot start (%s: %v); %s", file, e, remedy)
}

// probe makes each kind of real call that a machine may refuse.
func (k *tracer) probe() {
	k.startMachine()
	t := k.newThread(k.newProcess(nil), k.lastID)
	t.spawn()
	t.read(tracee.StubCode, make([]byte, 1))
	if k.Processor.Fixed {
		t.probeCPUID()
	}
	k.quit()
}

func (k *tracer) setHooks() {
	k.reseed(k.Seed)
	r := &hooks.Runtime
	r.Random = k.random.next
	r.Current = func() (hooks.Goroutine, uint64) { return k.running.handle, uint64(k.running.id) }
	r.Park = func(deadline int64) { k.running.park(deadline) }
	r.Ready = k.ready
	r.Syscall = func(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, failure uintptr) {
		r1, r2, e := syscall.RawSyscall6(trap, a1, a2, a3, a4, a5, a6)
		return r1, r2, uintptr(e)
	}
	hooks.Exit = func(int) { k.quit() }
}

func (k *tracer) reseed(seed uint64) {
	k.random = stream{seed: seed}
	k.order = stream{seed: ^seed}
}

func (k *tracer) openLog() {
	if k.Log == "" {
		return
	}
	f, err := os.OpenFile(filepath.Join(k.Log, k.kernel.Hostname()+".log"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		k.trouble("cannot log its system calls (%v); set SIM_STRACE to a folder that exists", err)
	}
	k.log = bufio.NewWriter(f)
}

// quit leaves no zombies, and lets the simulator count the CPU time of the program.
func (k *tracer) quit() {
	k.machine.KillAll()
	if k.cache != nil {
		k.cache.Close()
	}
	if k.log != nil {
		k.log.Flush()
	}
	syscall.Exit(0)
}

// trouble ends the run without a verdict, and does not return. The text completes a sentence about the program.
func (k *tracer) trouble(format string, a ...any) {
	if k.cache != nil {
		k.cache.Abandon()
	}
	if k.Probe {
		fmt.Fprintf(os.NewFile(wire.MailboxFD, "probe"), "a probe "+format, a...)
		k.quit()
	}
	k.kernel.End(wire.Message{Kind: wire.Trouble, Name: fmt.Sprintf(format, a...)})
}

// must returns only if a real call has succeeded.
func (k *tracer) must(call string, err error) {
	switch {
	case err == nil || err == errno(0):
	case err == syscall.ESRCH:
		k.lost()
	case k.Probe:
		k.trouble("has failed at %s: %v", call, err)
	default:
		k.trouble("cannot go on (%s: %v); "+
			"check the free memory and the limits (ulimit -a), or run fewer seeds at once", call, err)
	}
}

func (k *tracer) lost() {
	k.trouble("was ended from outside the simulation; " +
		"unless you killed it, the machine is probably short of memory: free some, or run fewer seeds at once")
}

// reportBug is deferred, so that a panic of the tracer is not taken for the program's.
func (k *tracer) reportBug() {
	if r := recover(); r != nil {
		k.trouble("has met a bug in distsim's tracer; please report it: %v\n%s", r, debug.Stack())
	}
}

// Interrupted implements [linux.Tracer].
func (k *tracer) Interrupted() bool { return k.running.interrupted() }

// Killed implements [linux.Tracer].
func (k *tracer) Killed() bool { return k.running.dead }

// Caller implements [linux.Tracer].
func (k *tracer) Caller() string { return k.running.p.name }

// Event implements [linux.Tracer].
func (k *tracer) Event(m wire.Message) { k.events = append(k.events, m) }

func (k *tracer) handleEvents() {
	for _, m := range k.events {
		switch m.Kind {
		case wire.Signal:
			k.terminated = true
			if m.N == int64(syscall.SIGKILL) && k.firstID == initID { // from outside, it cannot be ignored
				k.processes[0].end(int(m.N))
			}
			k.processes[0].post(nil, siginfo{Signo: int32(m.N)})
		case wire.Meter:
			k.meter.mode = m.N
			k.cache.Leave() // only real processes have ticks
		case wire.CheckHealth:
			k.health.request(m.ID)
		case wire.Reseed:
			k.part(uint64(m.N))
		default:
			k.killOne(m.Name, uint64(m.N))
		}
	}
	k.events = k.events[:0]
}

// others are the live processes beside the first.
func (k *tracer) others() []*process {
	return slices.DeleteFunc(slices.Clone(k.processes[1:]), (*process).ended)
}

func (k *tracer) killOne(title string, pick uint64) {
	matches := slices.DeleteFunc(k.others(), func(p *process) bool { return !strings.Contains(p.title(), title) })
	if len(matches) == 0 {
		k.kernel.Emit(wire.Message{Kind: wire.Killed})
		return
	}
	p := matches[pick%uint64(len(matches))]
	k.kernel.Emit(wire.Message{Kind: wire.Killed, ID: int64(p.id), Name: p.title()})
	p.end(int(syscall.SIGKILL))
}
