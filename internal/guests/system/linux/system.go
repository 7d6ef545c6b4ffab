//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// system is the state of one incarnation.
type system struct {
	mailbox
	calls    [callLimit]handler // by number
	hostname string
	pid      int // of the guest, or of a native program's first process
	rules    semantics.Rules
	refused  map[string]bool // what has been reported
	waiting  int             // goroutines that wait for the network or the disk

	descriptors
	limits limits
	stdin  *stdin // nil: it reads as /dev/null
	net    network
	disk

	schedule schedule
	source   source
	stalls   stalls
	locks    locks
	alone    alone
	meter    meter

	raceReport []byte // what the race detector has written, and zeros; nil: there is none

	native native // nil in a Go guest
}

// native is what differs when a tracer uses this layer.
type native interface {
	interrupted() bool // a signal ends the wait of the running thread
	killed() bool      // it must take nothing of what it has waited for
	caller() string
	inGroup(gid uint32) bool
	privileged() bool
	event(m *wire.Message) (handled bool)
	lockOwner() *openFile // stands for the running process in the locks of fcntl(2)
}

func (s *system) interrupted() bool { return s.native != nil && s.native.interrupted() }
func (s *system) killed() bool      { return s.native != nil && s.native.killed() }

// callLimit exceeds the number of every system call.
const callLimit = 512

// A handler answers one system call.
type handler func(c *call) (int, errno)

type errno = syscall.Errno

// init boots the guest. It does nothing in a program that was built without the overlay.
func init() {
	if hooks.Runtime.Run == nil {
		return
	}
	s := &system{refused: map[string]bool{}}
	s.connect()
	s.initCalls()
	s.awaitBoot()
	hooks.Syscall = s.syscall
	hooks.Exit = s.exit
	hooks.Dying = s.dying
	hooks.Locks = &s.locks
	hooks.Busy = s.busy
	if hooks.Runtime.Hide != nil {
		s.initRace()
	}
	hooks.Runtime.OnIdle(s.serve)
	confine(s.meter.mode != 0)
}

func (s *system) initCalls() {
	s.initProcess()
	s.initSignals()
	for trap, h := range s.calls {
		s.schedule.noIO[trap] = h != nil
	}
	s.initDescriptors()
	s.initNetwork()
	s.initDisk()
	s.initPolling()
	s.initLegacy()
	s.initRecords()
	s.initStalls()
}

func (s *system) awaitBoot() {
	s.receive()
	for s.hostname == "" { // the files may fill several batches
		s.send(&wire.Message{Kind: wire.Idle})
		s.receive()
	}
}

// serve ends each step, and begins the next.
func (s *system) serve() {
	for {
		next := hooks.Runtime.Run()
		s.checkRace()
		s.flushSmallMappings()
		s.alone.computed = 0
		if s.endsLinger(next) {
			continue
		}
		next = s.checkDeadline(s.checkDeadlock(next))
		if s.advance(next) {
			continue
		}
		s.reportState()
		idle := wire.Message{Kind: wire.Idle, Time: next, ID: int64(hooks.Schedule), N: int64(hooks.Switches)}
		idle.SetComputing(s.schedule.computed)
		s.send(&idle)
		hooks.Switches = 0
		s.schedule.computed = 0
		s.receive()
	}
}

// receive handles the batch of events in the mailbox.
func (s *system) receive() {
	var m wire.Message
	for batch, ok := wire.Next(s.events(), &m); ok; batch, ok = wire.Next(batch, &m) {
		switch {
		case s.native != nil && s.native.event(&m):
		case m.Kind == wire.Clock:
			hooks.Mono, hooks.WallOffset = max(hooks.Mono, m.Time), m.N-m.Time
		case m.Kind == wire.Boot:
			s.hostname = m.Name
			s.pid = lowestPID + int(m.Peer)
			s.rules = semantics.Of(int(m.ID))
			s.bootLimits(uint64(m.Time))
			s.bootNetwork(&m)
			s.bootDisk()
			s.bootModules()
			s.bootAlone()
		case m.Kind == wire.Reseed:
			skipRandom(uint64(m.N))
		case m.Kind == wire.Input:
			s.inputEvent(&m)
		case m.Kind == wire.Signal:
			s.signal(syscall.Signal(m.N))
		case m.Kind == wire.Stacks: // it is the only event, and no step
			s.send(&wire.Message{Kind: wire.Stacks, Data: stacks(true)})
			batch = s.events()
		case m.Kind == wire.Timers: // likewise
			s.send(&wire.Message{Kind: wire.Timers, Time: hooks.Runtime.LastTimer(m.Time)})
			batch = s.events()
		case m.Kind == wire.Waits: // likewise
			s.send(s.waits(m.Data, nil))
			batch = s.events()
		case m.Kind == wire.Alone:
			s.aloneEvent(&m)
		case m.Kind == wire.Meter:
			s.meterEvent(&m)
		case m.Kind == wire.Modules:
			s.modulesEvent(&m)
		case m.Kind == wire.Forward:
			s.alone.forwardEvent(&m)
		case m.Kind == wire.Stalls || m.Kind == wire.Stall:
			s.stallEvent(&m)
		case m.Kind.OfNetwork():
			s.networkEvent(&m)
		case m.Kind.OfDisk():
			s.diskEvent(&m)
		}
	}
}

func (s *system) syscall(c *hooks.Call) (result, failure uintptr) {
	free := isFree()
	if c.Trap == wire.TrapLock {
		if !free {
			s.beforeLock()
		}
		return 0, 0
	}
	if c.Trap&wire.InAssembly != 0 && s.answersAssembly((*call)(c)) {
		return 0, 0
	}
	if !free {
		s.alone.chargeCall()
		s.beforeCall((*call)(c))
	}
	n, e := s.dispatch((*call)(c))
	if e == syscall.EAGAIN && !free {
		s.afterVainCall((*call)(c))
	}
	if e != 0 {
		return ^uintptr(0), uintptr(e)
	}
	return uintptr(n), 0
}

func (s *system) dispatch(c *call) (int, errno) {
	switch {
	case c.Trap < uintptr(len(s.calls)) && s.calls[c.Trap] != nil:
		return s.calls[c.Trap](c)
	case c.Trap == wire.TrapMain:
		hooks.Main = *(*func())(c.pointer(0))
		return 0, 0
	case c.Trap == wire.TrapNote:
		return s.note(c.bytes(0))
	}
	return s.refuse(callName(c.Trap), syscall.ENOSYS)
}

func (s *system) note(data []byte) (int, errno) {
	_, id := hooks.Runtime.Current()
	for len(data) > 0 {
		n := min(len(data), wire.MaxData)
		s.emit(&wire.Message{Kind: wire.Note, ID: int64(id), N: int64(len(data) - n), Data: data[:n]})
		data = data[n:]
	}
	return 0, 0
}

// exit does not return: the simulator kills the process.
func (s *system) exit(code int) {
	s.checkRace()
	if code == 0 {
		s.runOn()
	}
	s.flushDisk()
	s.send(&wire.Message{Kind: wire.Exit, N: int64(code), Data: stacks(code == 0 && s.net.isClient())})
}

func stacks(all bool) []byte {
	b := make([]byte, wire.MaxData)
	return b[:runtime.Stack(b, all)]
}

// A waiter is the place of one goroutine that waits for the network or the disk.
type waiter struct {
	g        hooks.Goroutine
	id       uint64 // the number that stacks print for it
	deadline int64
}

// wait parks the running goroutine until w.wake or a deadline on the monotonic clock; 0 is none.
func (s *system) wait(w *waiter, deadline int64) {
	w.g, w.id = hooks.Runtime.Current()
	w.deadline = deadline
	s.waiting++
	hooks.Runtime.Park(deadline)
	s.waiting--
	w.g = 0
}

func (w *waiter) wake() { hooks.Runtime.Ready(w.g) }

// skipRandom gives a Go guest other random numbers from now on, by moving on in its stream.
func skipRandom(seed uint64) {
	for range 1 + seed%(1<<16) {
		hooks.Runtime.Random()
	}
}
