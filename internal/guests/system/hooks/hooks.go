// Package hooks is the interface between the patched Go runtime and the system layer. The runtime
// imports it, so it holds only data, and any change to it rebuilds the whole standard library of a guest.
//
// A guest has one thread, and runs one goroutine until that waits. Nothing here needs a lock.
package hooks

import "unsafe"

// A Goroutine identifies one for Runtime.Ready. Zero is none.
type Goroutine uintptr

// Runtime is what the runtime offers. It is complete before any package is initialized.
var Runtime struct {
	// Current returns the running goroutine, and the number that stacks print for it.
	Current func() (g Goroutine, id uint64)

	// Park suspends the running goroutine until Ready is called for it, or until the monotonic
	// clock reaches a deadline; 0 is none.
	Park func(deadline int64)

	// MayPark reports whether the running code is the program's, and not a timer's callback or the like.
	MayPark func() bool

	// Ready makes a goroutine runnable if it is in Park.
	Ready func(Goroutine)

	// OnIdle starts a goroutine that runs only while no other is runnable. Stack dumps leave it out.
	OnIdle func(func())

	// Run is for that goroutine. It fires the timers that are due, and returns when all other
	// goroutines wait. next is when the earliest timer is due that one of them waits for, or 0.
	Run func() (next int64)

	// LastTimer returns when the latest timer is due of those that are due by a limit, or 0.
	LastTimer func(limit int64) int64

	// Random draws from the stream that math/rand uses.
	Random func() uint64

	// Callers lists the return addresses on the stack, from that of the function that calls it. It is much
	// faster than runtime.Callers, and does not list inlined calls.
	Callers func(pcs []uintptr) (n int)

	// StartLine returns the line at which the function of a *runtime.Frame begins.
	StartLine func(frame unsafe.Pointer) int

	// Signal delivers a signal from 1 to 64. It reports false if the program neither handles nor ignores it.
	Signal func(n uint32) bool

	// Hold is for Spawned. It keeps the new goroutine from starting until a deadline.
	Hold func(deadline int64)

	// FindLeaks runs a collection, after which stack dumps mark the goroutines that wait for something unreachable.
	FindLeaks func()

	// Hide(1) hides the accesses and the synchronization of the running goroutine from the race detector, until
	// Hide(-1). It is nil without a detector.
	Hide func(delta int8)

	// GoroutineOf translates a number in a report of the detector into the one that stacks print.
	GoroutineOf func(thread uint64) uint64

	// Between Observe(1) and Observe(-1), nothing that the running goroutine does is a scheduling point, is recorded,
	// takes time or draws from a random stream of the run. It must not block or start a goroutine.
	Observe func(delta int32)

	// Tag returns a word of the running goroutine, which a new goroutine copies from its creator.
	Tag func() *uint32

	// Print(1) begins a print of the running goroutine, and Print(-1) ends it. It needs FreePrint.
	Print func(delta int32)

	// Free reports whether the running operation belongs to an observer or to a free print.
	Free func() bool

	// Stopwatch reads the clock for time.Since and time.Until. It needs FreePrint.
	Stopwatch func() int64

	// Syscall makes a real system call.
	Syscall func(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, errno uintptr)
}

// The clocks of the guest, in nanoseconds. The system layer sets them at the start of each step.
var (
	Mono       int64 = 1 // never decreases
	WallOffset int64     // the wall clock minus Mono
)

// ClockLead is the most by which time.Now is ahead of Mono if FreePrint is set.
const ClockLead = 512

// What the runtime reports.
var (
	Schedule uint64 // a hash of the order in which goroutines have run
	Switches uint64 // how often another goroutine has got its turn
	Signals  bool   // the program waits for signals, so it is not deadlocked
)

// State, if package watch has set it, is called at the end of each step in which no goroutine waits for a sync or in a
// stall. It returns the Data of a wire.Observed, or nil. With polls, some goroutine never waits by itself.
var State func(polls bool) []byte

// What the system layer provides.
var (
	// Syscall answers the program's system calls. While it is nil they fail with ENOSYS.
	Syscall func(*Call) (result, errno uintptr)

	// Exit ends the process.
	Exit func(code int)

	// Dying is called before a panic, or a fatal error that the program has caused, ends the process.
	Dying func()

	// Main, if set, runs in place of the program's main function.
	Main func()

	// Poller stands in for the runtime's network poller.
	Poller NetPoller

	// Stall, if set, is called before each lock or channel operation, and may call Runtime.Park.
	Stall func()

	// Atomic is like Stall for atomic operations. It reports whether the operation counts towards the limit of a step.
	Atomic func(Op) (polls bool)

	// Spawned is like Stall, but follows each go statement.
	Spawned func(child uint64)

	// Record, if set, learns of the operations that Atomic and Spawned do not see. It needs Stall.
	Record func(Op)

	// FreePrint, if set, reports whether an operation during a print stays out of the schedule. Reading the clock
	// then moves no timer. It needs Leaks.
	FreePrint func() bool

	// Observed, if set, sends an event to the simulator without changing the run. ObservedDetail asks for all events.
	Observed       func(event []byte)
	ObservedDetail bool

	// Late, if set, returns by how much a sleep ends late.
	Late func() int64

	// Pace, if set, may postpone a timer of the program. It needs Leaks.
	Pace func(when int64) int64

	// SourceFile, if set, translates the names that runtime.Caller and its relatives return. It needs Leaks.
	SourceFile func(file string) string

	// KeepFinalizers is set if Runtime.FindLeaks may be called.
	KeepFinalizers bool

	// Turn, if set, is called before each operation that counts towards the limit of a step, such as a reading of
	// the clock. It may call Runtime.Park.
	Turn func()

	// Busy, if set, is called by the first goroutine that must sleep because a step has had too many operations.
	// It may postpone the end of that sleep.
	Busy func(until int64) int64

	// Locks, if set, learns what the running goroutine does with a sync.Mutex or sync.RWMutex.
	Locks interface {
		Acquired(lock unsafe.Pointer, shared bool, goroutine uint64, pc uintptr)
		Released(lock unsafe.Pointer, shared bool, goroutine uint64)
		Wait(lock unsafe.Pointer, why LockWait)
		Woken()
	}

	// Printed receives what the runtime prints, such as the report of a panic, and PrintedLen counts it.
	// Both lie in memory that outlives the process.
	Printed    []byte
	PrintedLen *uint32
)

// A NetPoller is what package internal/poll needs of the runtime.
type NetPoller interface {
	Open(fd uintptr) (ctx uintptr, errno int)
	Close(ctx uintptr)
	Wait(ctx uintptr, mode int) (code int)
	Reset(ctx uintptr, mode int) (code int)
	SetDeadline(ctx uintptr, d int64, mode int)
	Unblock(ctx uintptr)
}

// A LockWait is why a goroutine waits for a lock.
type LockWait uint8

const (
	Lock  LockWait = iota // in Lock, for the holder
	RLock                 // in RLock, for the writer
	Drain                 // in RWMutex.Lock, for the readers
)

// A Call is a system call.
type Call struct {
	Trap uintptr
	Args [6]uintptr

	// Stack repeats the arguments that point into the caller's stack, as pointers that follow it if it moves.
	Stack [6]unsafe.Pointer
}
