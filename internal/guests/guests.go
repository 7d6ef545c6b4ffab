// Package guests tells the planners, the faults and the test drivers which nodes of a world are guests, without
// adding names to package sim. It knows that before they boot.
//
// A guest is an unmodified program that runs as a node. This package answers the questions of package traits for
// guests, and has the data that they share with the kernel and the stages. Packages guesttrace and observed read what
// they have left in a trace and in their views.
//
// The other packages of this folder build and run guests for the public package [distsim/sim/guest]. Neither the kernel
// nor a stage may import them. The main ones:
//
//   - build, overlay, rewrite: compile a Go program with a patched runtime
//   - tracer, tracee: run any other program under ptrace
//   - system/linux: the system calls of both
//   - host, process, network, disk, mounts: the simulator's side of a guest
//   - traffic: the protocols that reports recognize in payloads, such as HTTP
//   - oci, rootfs, container: container images
//   - checkpoint, bootcache, images: the caches of boots and of prepared disks
package guests

import (
	"reflect"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/evidence"
)

// A Machine is a node that runs a guest in at least one of its builds.
type Machine struct {
	ID       uint32    // a sim.NodeID
	Programs []Program // of its builds, in the order in which they were added
	Stalls   []*Stall  // in force
	Atomics  bool      // a stall of the run may delay atomic operations, for which a Go guest needs another build

	// Files has the digests of its image, and of the mounted files that it has read, by their paths in the node.
	Files map[string]uint64

	Inputs any // the bootcache.Inputs of all its incarnations; may be nil

	Images map[string]string // the digests of the container images that it has run, by their names

	Work         uint64 // its part of Account.Work
	Installation uint64 // the part of Work that the entrypoint of its image has done at the first boot

	Processor string // the real one, once a native program has run

	// Memory is what the operating system keeps from one process to the next. A power loss clears it.
	Memory any

	Unsupported []string // the system calls that were refused
	Doubts      doubt.List
	Caveats     []string // how its run differs from one under Docker
	Loop        Loop     // the latest; zero: none

	Shown       []string // the fields that its view has had
	Awaited     []string // those that an invariant has looked for too early
	UnreadState string   // why its observer has last failed to read its state
	ShowedState bool     // some incarnation has shown one

	// LaxDirs is whether it has created or renamed a file without StrictDirs, so that any later sync may have saved the name.
	LaxDirs bool

	EndedCalls int // HTTP requests that it has answered under Account.KeepsCalls

	ListenedAs uint32          // the latest incarnation that has opened a TCP port
	HasTimer   bool            // its latest step has left one
	Listened   bool            // some incarnation has opened a TCP port
	Boots      []time.Duration // in virtual time
	Exits      []Exit          // the failures after which a supervisor has restarted it, since it last ended as a job
	Ended      evidence.Exit   // how its latest process has; zero: none has

	Recreated bool // its next boot keeps only its volumes
	Moving    bool // its next boot is that of a new container, which may have another address
	Moves     int  // how often a new container has got another address

	StaleCallers []uint32 // the nodes that have called an earlier address of it, and not its present one since

	// Of a Compose service.
	Service   string // that has booted last
	Completed bool   // it is a job that has exited with status 0, and stays down
	Overstays bool   // the fault that stops it has healed, so it starts again as soon as it has ended
	Retries   Retries

	// Outlives follows an exit at some time after a fault. It returns for how long the service has been seen to keep
	// running without faults, or 0 if it may be a job.
	Outlives func(exit time.Duration) (time.Duration, error)
}

// Retries counts how often in a row a supervisor has restarted a guest.
type Retries struct {
	Count int
	As    uint32        // the incarnation that the latest restart begins
	Delay time.Duration // for which Docker waits before that restart
}

// LongLife is for how long a container must run for Docker to begin its delays anew.
const LongLife = 10 * time.Second

// NextRestartDelay is Docker's delay before a restart, given the previous one, or 0.
func NextRestartDelay(previous time.Duration) time.Duration {
	return min(max(2*previous, 100*time.Millisecond), time.Minute)
}

// HasImage reports whether the machine, which may be nil, runs a container image.
func (m *Machine) HasImage() bool { return m != nil && len(m.Programs) > 0 && m.Programs[0].HasImage }

// HasSockets reports whether the machine talks through sockets, and not through its standard streams.
func (m *Machine) HasSockets() bool { return !m.Programs[0].Console }

// Booted is when the machine last did; 0 if it never has.
func (m *Machine) Booted() time.Duration {
	if len(m.Boots) == 0 {
		return 0
	}
	return m.Boots[len(m.Boots)-1]
}

// An Exit is the end of an incarnation that has failed by itself.
type Exit struct {
	Booted, At time.Duration // in virtual time
	Why        string        // how it ended, with its first error
	FailedCall string        // continues Why with the last failed system call before a silent exit; no decision depends on it
	Evidence   evidence.Exit
}

// A Loop is a goroutine that has polled for long without waiting.
type Loop struct {
	Line  string // main.go:41
	Stack string
}

// A Program is what a guest runs.
type Program struct {
	Name   string // for messages
	Digest string // of its executable
	Native bool
	Source bool // it can be compiled again, with counters or for a debugger

	Console bool // it talks through its standard streams, and not through sockets

	HasImage   bool // it runs a container image
	StopSignal int  // of that; 0: SIGTERM

	RestartLimit int // after which its restart policy gives up; 0: none
}

// A Node is an incarnation of a guest.
type Node interface{ Program() Program }

// A Viewer is a Node whose view lacks a field until the program has shown it.
type Viewer interface{ MayShow(field string) bool }

// An Identified is a Node that can describe what it starts from on this machine, apart from its arguments and variables.
type Identified interface{ Identity() string }

// A Process is what a Node shows of its program. Operations go by the numbers in their names.
type Process interface {
	Running() bool

	// Listens reports whether it has a TCP port open.
	Listens() bool

	// Terminate sends a signal, after which an exit is no failure. It reports false if the program takes no signals.
	Terminate(signal int) bool

	OpenOperations() []int
	StackOf(operation int) string

	// Stacks has a goroutine for each line of the program at which one waits. With blocked it has only those that
	// wait for a lock or a channel, the newest first.
	Stacks(blocked bool) []string
}

// Mark wraps a build function so that [Marked] recognizes it. The function must return a [Node] and have no other effect.
//
//go:noinline
func Mark[N any](build func() N) func() N {
	return func() N { return build() }
}

// Marked reports whether a build function is a result of [Mark], without calling it. All of those share
// their code, because Mark is never inlined.
func Marked[N any](build func() N) bool {
	return reflect.ValueOf(build).Pointer() == reflect.ValueOf(Mark(build)).Pointer()
}
