//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"iter"
	"slices"
	"syscall"
	"time"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
	"distsim/internal/semantics"
)

// scheduler runs one thread at a time. Each is a coroutine, so that it can block within the system layer.
type scheduler struct {
	threads    []*thread // oldest first
	running    *thread
	runnable   []*thread // scratch
	lastHandle hooks.Goroutine
	timers     []*timer
	order      stream
	calls      int64 // in this step
	unwinding  bool  // killed threads run first, to let go of the descriptors on which they have waited

	terminated bool // the node has been sent SIGTERM, and will be killed
	frozen     bool // no thread runs until then

	chargedUntil int64 // see useCPU
	lastStep     int64 // when it began
	meter        meter

	busySince, busyUntil int64 // of the latest row of bursts that were used up
	loopReported         bool
}

// A stream is a sequence of random numbers.
type stream struct{ seed, count uint64 }

func (s *stream) next() uint64 {
	s.count++
	return linux.Hash(s.seed, s.count)
}

// A thread is one of the program's. Whenever the tracer's code runs, it is in a ptrace stop.
type thread struct {
	k       *tracer
	p       *process
	id      int
	real    tracee.ID
	handle  hooks.Goroutine // unlike id, it survives execve
	name    string
	regs    syscall.PtraceRegs
	call    hooks.Call // the latest that it has passed to the system layer
	scratch []byte
	cpu     int64 // its CPU time
	reading bool  // it is in a call of read or pread
	dead    bool  // its coroutine unwinds when it next runs

	clearTID, robustList uint64
	futex                *futexWaiter // its wait, or nil
	threadSignals

	next     func() (struct{}, bool)
	yield    func(struct{}) bool
	parked   bool
	since    int64       // when it last parked
	deadline int64       // 0: none
	until    func() bool // also ends the wait
	behind   bool        // it runs when all others wait
	burst    int         // its calls in this step
	cpuids   int         // that were emulated
	yields   int64       // since its last other call
	idCalls  int         // of gettid and getpid, in a row
	ticks    int64       // of real CPU time, since it last waited
	spun     bool        // it has been in a spin loop before
}

func (k *tracer) newThread(p *process, id int) *thread {
	k.lastHandle++
	t := &thread{k: k, p: p, id: id, handle: k.lastHandle}
	t.next, _ = iter.Pull(func(yield func(struct{}) bool) {
		defer k.reportBug()
		t.yield = yield
		for result := int64(0); !t.dead; {
			t.resume(result)
			if !t.dead {
				result = t.serve()
			}
		}
	})
	k.threads, p.threads = append(k.threads, t), append(p.threads, t)
	return t
}

// thread returns the live one with an id, or nil.
func (s *scheduler) thread(id int) *thread {
	return find(s.threads, func(t *thread) bool { return t.id == id && !t.dead })
}

func (s *scheduler) ready(handle hooks.Goroutine) {
	if t := find(s.threads, func(t *thread) bool { return t.handle == handle }); t != nil {
		t.parked = false
	}
}

// step runs threads until all wait, and returns when the simulator has more events.
func (k *tracer) step() {
	k.calls = 0
	for _, t := range k.threads {
		t.burst = 0
	}
	k.handleEvents()
	k.cache.Step(time.Duration(hooks.Mono - k.lastStep))
	k.lastStep = hooks.Mono
	for t := k.pick(); t != nil; t = k.pick() {
		k.running, t.parked = t, false
		k.kernel.Enter(t.p.files)
		k.chargedUntil = hooks.Mono
		_, alive := t.next() // runs the thread until it waits
		if !alive {
			k.threads = without(k.threads, t)
		}
		t.useCPU()
	}
	next := k.nextDue()
	if next == 0 && !k.frozen && !k.kernel.Waiting() && !k.expectsSignal() {
		k.deadlock(wire.AllBlocked, "all threads are blocked, and none waits for a timer, a signal, the network or the disk", k.threads)
	}
	idle := wire.Message{Kind: wire.Idle, Time: next, ID: int64(hooks.Schedule), N: k.calls}
	idle.SetChildren(len(k.others()))
	idle.SetComputing(k.computing.take())
	k.machine.Unpin()
	k.kernel.EndStep(idle)
}

func (k *tracer) deadlock(kind int64, what string, threads []*thread) {
	k.kernel.End(wire.Message{Kind: wire.Deadlock, N: kind, Name: what, Data: []byte(stacks(threads))})
}

func due(at int64) bool { return at != 0 && at <= hooks.Mono }

// pick draws the thread that runs next, or returns nil if all wait.
func (s *scheduler) pick() *thread {
	s.fireTimers()
	s.runnable = s.runnable[:0]
	var behind *thread
	for _, t := range s.threads {
		switch {
		case t.dead && !t.parked:
			return t
		case t.p.stopped || s.frozen:
		case t.parked && t.behind:
			behind = cmp.Or(behind, t)
		case !t.parked || due(t.deadline) || t.until != nil && t.until():
			s.runnable = append(s.runnable, t)
		}
	}
	s.unwinding = false
	if len(s.runnable) == 0 {
		return behind
	}
	return s.runnable[s.order.next()%uint64(len(s.runnable))]
}

// nextDue is the earliest deadline or timer; 0 is never.
func (s *scheduler) nextDue() (next int64) {
	if s.frozen {
		return 0
	}
	for _, x := range s.timers {
		next = earlier(next, x.at)
	}
	for _, t := range s.threads {
		if !t.p.stopped {
			next = earlier(next, t.deadline)
		}
	}
	return next
}

func earlier(a, b int64) int64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// park may return early. With a deadline that has passed, it returns when all other threads wait.
func (t *thread) park(deadline int64) {
	t.parked = true
	t.since = hooks.Mono
	t.deadline = deadline
	t.behind = due(deadline)
	t.ticks = 0
	t.yield(struct{}{})
}

// block waits until something is ready, a signal comes, or a deadline passes. ready must not depend on which
// thread runs, and may be nil.
func (t *thread) block(deadline int64, ready func() bool) errno {
	defer func() { t.until = nil }()
	t.until = ready
	for {
		switch {
		case !t.dead && ready != nil && ready():
			return 0
		case t.interrupted():
			return syscall.EINTR
		case due(deadline):
			return syscall.ETIMEDOUT
		}
		t.park(deadline)
	}
}

// rest is a sleep that no signal ends.
func (t *thread) rest(d int64) {
	for end := hooks.Mono + d; hooks.Mono < end && !t.dead; {
		t.park(end)
	}
	t.burst = 0
}

const (
	// switchOdds is at one in how many beginnings and ends of system calls another thread may run.
	switchOdds = 8

	// A step takes no time, so a loop that polls would keep timers from firing. Each burst of calls takes burstTime.
	burstSize, burstTime = 1000, 1e6

	// After busyPatience of bursts in a row they take longer, or each virtual second would cost a million calls.
	busyPatience, longestBurst = 100e6, 50e6

	// loopPatience is after how long a loop is reported.
	loopPatience = 1e9
)

// charge counts the calls of a thread, and may let others run.
func (t *thread) charge(calls int) {
	k := t.k
	t.burst += calls
	switch {
	case t.dead:
	case t.burst > burstSize:
		if hooks.Mono > k.busyUntil+2*burstTime {
			k.busySince = hooks.Mono
		}
		busy := hooks.Mono - k.busySince
		pause := min(max((busy-busyPatience)/16, burstTime), longestBurst)
		k.busyUntil = max(k.busyUntil, hooks.Mono+pause)
		t.reportLoop(busy)
		t.rest(pause)
		t.addCPU(pause)
	case k.unwinding || t.p.stopped || len(k.threads) > 1 && k.order.next()%switchOdds == 0:
		t.yield(struct{}{})
	}
}

// chargeOutput ends a call. Each further line that it has printed counts as another, so a flood is slowed like a loop.
func (t *thread) chargeOutput() {
	lines := t.k.kernel.Printed()
	if lines > 0 {
		t.k.failed.errno = 0 // the program can tell its own reason
	}
	further := max(lines-1, 0)
	if !t.k.rules.Has(semantics.OutputCost) {
		further = 0
	}
	for ; further > burstSize; further -= burstSize {
		t.charge(burstSize + 1)
	}
	t.charge(further)
}

func (t *thread) reportLoop(busy int64) {
	if k := t.k; busy > loopPatience && !k.loopReported {
		k.loopReported = true
		stack := t.stack()
		k.kernel.Emit(wire.Message{Kind: wire.Loop, Name: ownPlace(stack), Data: []byte(stack)})
	}
}

// schedYield sleeps, for longer and longer, in a thread that does nothing else.
func (t *thread) schedYield(args) int64 {
	const patience = 4
	t.yields++
	if t.yields < patience {
		t.yield(struct{}{})
	} else {
		t.rest(min(t.yields/patience*burstTime/10, burstTime))
	}
	return 0
}

// find returns the first element that matches, or nil.
func find[T any](list []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return list[i]
	}
	return nil
}

func without[T comparable](list []T, x T) []T {
	return slices.DeleteFunc(list, func(y T) bool { return x == y })
}
