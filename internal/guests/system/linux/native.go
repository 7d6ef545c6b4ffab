//go:build linux && amd64

package linux

import (
	"path"
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// What every guest is told about its machine.
const (
	CPUs           = cpuCount
	Memory         = memory
	MaxDescriptors = maxDescriptors
)

// A Tracer runs the threads of a native program.
// It also provides Current, Park, Ready, Random and Syscall of hooks.Runtime.
type Tracer interface {
	Interrupted() bool       // a signal, or its own end, stops the wait of the running thread
	Killed() bool            // it is the latter
	Caller() string          // the name of the running program
	Event(m wire.Message)    // Signal, Kill, Meter or Reseed; it must not send anything yet
	InGroup(gid uint32) bool // it is a supplementary group of the running process
	Privileged() bool        // that process has a capability which overrides owners or modes
	Stacks() string
	Waits() []byte // its part of the answer to wire.Waits
}

// A Kernel is this layer as a tracer uses it. It works on behalf of the process whose [Files] were entered last.
type Kernel struct {
	s         *system
	tracer    Tracer
	files     *Files
	fifos     map[*inode]*fifo
	datagrams map[string]*unixDatagram // that are bound, by unixKey
	lastInode uint32                   // of a pipe or a socket
	printed   int                      // see Printed
	inherited []byte                   // see wire.Shared
	stepBegan int64                    // on the wall clock
}

// Boot connects to the simulator, and returns when the node has booted. The files without an owner belong to the user.
func Boot(t Tracer, user uint32, hasImage bool) (k *Kernel, first *Files) {
	k = newKernel(t, user)
	s := k.s
	s.hasImage = hasImage
	s.connect()
	s.initCalls()
	k.initCalls()
	s.awaitBoot()
	k.files.owner.process = int32(s.pid)
	k.stepBegan = wallClock()
	s.devices.attach("shm", k.volatile(syscall.S_IFDIR|0o1777))
	if name := path.Base(wire.AssertionDevice); s.rules.Has(semantics.RegularRecordFiles) {
		s.devices.detach(name)
		s.devices.attach(name, k.recordFile(devAssertions))
	}
	return k, k.files
}

func newKernel(t Tracer, user uint32) *Kernel {
	s := &system{refused: map[string]bool{}}
	k := &Kernel{
		s: s, tracer: t, files: newFiles(lowestPID), fifos: map[*inode]*fifo{}, datagrams: map[string]*unixDatagram{},
	}
	s.native = k
	s.user, s.group = user, user
	s.nextVolatile = firstVolatile
	return k
}

// initCalls adds to the calls of a Go guest, and changes some.
func (k *Kernel) initCalls() {
	k.initOpen()
	k.initSockets()
	k.initDescriptors()
}

// Answered lists the calls that have a handler here, so that a test can compare them with the tracer's table.
// It needs hooks.Runtime.Syscall.
func Answered() (goGuest, native []int) {
	k := newKernel(nil, 0)
	k.s.initCalls()
	goGuest = k.s.answered()
	k.initCalls()
	return goGuest, k.s.answered()
}

func (s *system) answered() (numbers []int) {
	for number, h := range s.calls {
		if h != nil {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// MakeAssertionDir creates wire.AssertionDir.
func (k *Kernel) MakeAssertionDir() {
	dir := k.volatile(syscall.S_IFDIR | 0o1777)
	k.s.devices.attach(path.Base(wire.AssertionDir), dir)
	dir.attach("sdk.jsonl", k.recordFile(devAssertions))
}

// MakeHistoryDevice creates wire.HistoryDevice.
func (k *Kernel) MakeHistoryDevice() {
	k.s.devices.attach(path.Base(wire.HistoryDevice), k.recordFile(devHistory))
}

// recordFile makes a file whose writes go to a device. Programs take it for a regular one, and lock or touch it.
func (k *Kernel) recordFile(kind deviceKind) *inode {
	file := k.volatile(syscall.S_IFREG | 0o666)
	if !k.s.rules.Has(semantics.RegularRecordFiles) {
		file.mode, file.device = syscall.S_IFCHR|0o666, &device{k.s, kind}
	} else {
		file.sink = &device{k.s, kind}
	}
	return file
}

func (k *Kernel) interrupted() bool       { return k.tracer.Interrupted() }
func (k *Kernel) killed() bool            { return k.tracer.Killed() }
func (k *Kernel) caller() string          { return k.tracer.Caller() }
func (k *Kernel) inGroup(gid uint32) bool { return k.tracer.InGroup(gid) }
func (k *Kernel) privileged() bool        { return k.tracer.Privileged() }
func (k *Kernel) lockOwner() *openFile    { return &k.files.owner }

func (k *Kernel) event(m *wire.Message) bool {
	switch m.Kind {
	case wire.Signal, wire.Kill, wire.Meter, wire.Reseed, wire.CheckHealth:
		k.tracer.Event(*m)
	case wire.Divert:
		table := &k.s.net.tcp
		if m.N == 1 {
			table = &k.s.net.udp
		}
		table.diverted = append(table.diverted, m.Local)
	case wire.Shared:
		k.inherited = append(k.inherited, m.Data...)
	default:
		return false
	}
	return true
}

// extend puts a handler around that of a call.
func (k *Kernel) extend(trap int, h func(c *call, inner handler) (int, errno)) {
	inner := k.s.calls[trap]
	k.s.calls[trap] = func(c *call) (int, errno) { return h(c, inner) }
}

// FirstProcess is the id of the process with which the node ends.
func (k *Kernel) FirstProcess() int { return k.s.pid }

// BecomeInit gives that process the id 1.
func (k *Kernel) BecomeInit() {
	k.s.pid = 1
	k.files.owner.process = 1
}

// Hostname is the node's.
func (k *Kernel) Hostname() string { return k.s.hostname }

// Rules are those of the node's operating system.
func (k *Kernel) Rules() semantics.Rules { return k.s.rules }

// HasIPv6 reports whether the node has the address ::1.
func (k *Kernel) HasIPv6() bool { return k.s.net.hasIPv6 }

// NoRestart is what [Kernel.Call] returns in place of EINTR if SA_RESTART does not apply.
const NoRestart = noRestart

// Call makes a system call whose pointers lead into the tracer's memory.
func (k *Kernel) Call(c *hooks.Call) (int, syscall.Errno) { return k.s.dispatch((*call)(c)) }

// Refuse reports something that is not simulated, once for each program.
func (k *Kernel) Refuse(what string) { k.s.refuse(what, 0) }

// CallName is the name of a system call in the manual pages, or its number.
func CallName(number uint64) string {
	if name := shortName(uintptr(number)); len(name) > 1 {
		return name
	}
	return "number " + itoa(int(uint32(number)))
}

// Emit adds an effect to the batch. It cuts texts that are too long.
func (k *Kernel) Emit(m wire.Message) {
	m.Name, m.Data = m.Name[:min(len(m.Name), wire.MaxName)], m.Data[:min(len(m.Data), wire.MaxData)]
	k.s.emit(&m)
}

// End sends the last effect of the incarnation, and does not return.
func (k *Kernel) End(m wire.Message) {
	k.s.flushDisk()
	k.Emit(m)
	for {
		k.s.yield()
		k.answerQuestion()
	}
}

// EndStep sends wire.Idle, and handles the events of the next step.
func (k *Kernel) EndStep(idle wire.Message) {
	s := k.s
	s.flushSmallMappings()
	s.send(&idle)
	for k.answerQuestion() {
		s.yield()
	}
	s.receive()
	k.stepBegan = wallClock()
}

// answerQuestion reports whether the simulator has sent one in place of a batch.
func (k *Kernel) answerQuestion() bool {
	events := k.s.events()
	switch {
	case len(events) == 0:
		return false
	case wire.Kind(events[0]) == wire.Stacks:
		k.Emit(wire.Message{Kind: wire.Stacks, Data: []byte(k.tracer.Stacks())})
	case wire.Kind(events[0]) == wire.Waits:
		var m wire.Message
		wire.Next(events, &m)
		k.Emit(*k.s.waits(m.Data, k.tracer.Waits()))
	default:
		return false
	}
	return true
}

// Waiting reports whether a thread waits for the network, the disk or standard input.
func (k *Kernel) Waiting() bool { return k.s.waiting > 0 }

// Stalling reports whether any stall is in force.
func (k *Kernel) Stalling() bool { return len(k.s.stalls.inForce) > 0 }

// Stall delays the running thread if a stall selects the site program:call.
func (k *Kernel) Stall(program, call string) {
	s, site := k.s, program+":"+call
	l := s.source.byName[site]
	if l == nil {
		l = &line{site: site, file: program}
		s.source.byName[site] = l
	}
	s.visit(l, true, 0)
}

// Hash mixes two numbers.
func Hash(a, b uint64) uint64 { return scramble(a, b) }

// A Reader is a resource of the tracer's that a program can read and poll, such as a timerfd.
type Reader interface {
	Ready() bool
	Read(b []byte) (int, syscall.Errno) // EAGAIN unless it is ready
	Close()
}

type tracerReader struct {
	readiness
	s      *system
	reader Reader
}

// Open gives a reader a descriptor with O_NONBLOCK and O_CLOEXEC as in flags.
// The tracer must call wake whenever it may have become ready.
func (k *Kernel) Open(r Reader, flags int) (fd int, wake func(), e syscall.Errno) {
	x := &tracerReader{s: k.s, reader: r}
	if fd, e = k.s.install(x, syscall.O_RDWR|flags&syscall.O_NONBLOCK); e == 0 {
		k.opened(fd, flags)
	}
	return fd, x.readable.signal, e
}

// Reader returns what [Kernel.Open] has put at a descriptor.
func (k *Kernel) Reader(fd int) (Reader, syscall.Errno) {
	d := k.s.description(fd)
	if d == nil {
		return nil, syscall.EBADF
	}
	if x, ok := d.resource.(*tracerReader); ok {
		return x.reader, 0
	}
	return nil, syscall.EINVAL
}

func (x *tracerReader) read(d *description, b []byte) (int, errno) {
	return x.s.blocker(d).retry(&x.readable, func() (int, errno) { return x.reader.Read(b) })
}

func (x *tracerReader) events() uint16                        { return when(x.reader.Ready(), pollIn) }
func (x *tracerReader) close(*description)                    { x.reader.Close() }
func (*tracerReader) write(*description, []byte) (int, errno) { return 0, syscall.EINVAL }
func (*tracerReader) stat(st *syscall.Stat_t)                 { *st = syscall.Stat_t{Mode: 0o600, Nlink: 1} }
