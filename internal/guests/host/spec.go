package host

import (
	"time"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/container"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/modules"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/process"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/tracer"
	"distsim/internal/semantics"
	"distsim/sim"
)

// Process is a running guest; see [process.Process].
type Process interface {
	Step(events []byte) process.Reply
	Answer(errno int64) process.Reply
	Kill()
}

// A Spec describes a guest node.
type Spec struct {
	Name    string // of the program, for messages
	Digest  string // of its executable
	Package string // the prefix of the functions of its main package, or of the Func
	Start   func(in Incarnation) Process
	Go      *GoProgram    // in place of Start
	Limit   time.Duration // that Start has given the process for one step
	Boot    uint64        // the work of a boot beyond that of a guest
	Tree    *mounts.Tree  // of a native program; see [Spec.Native]
	Image   uint64        // the digest of Disk.Image

	Expand   func(text string, in Incarnation) string // fills in the placeholders in Disk.Files
	Disk     disk.Options
	Patterns []Pattern
	State    State
	Unfit    error             // why the program does not compile with that; its first step then stops the run
	MaxLog   int64             // see guest.Program
	Diverted []string          // its variables that send assertions elsewhere
	Secrets  container.Secrets // of a program without a Container
	Alone    *Alone            // nil: the world may have other nodes

	Modules *modules.Tree // of a test binary; may be nil

	MaxOpenFiles int  // see guest.Program
	IPv6         bool // likewise; a guest that is alone always has it
	RepeatPIDs   bool // likewise; a container always does

	Container *container.Options // see [Spec.InContainer]

	// Console takes over standard input and output; nil: there is no input, and output is logged.
	Console func(stdio.Terminal) stdio.Console

	// Returned, if set, is called when the program exits with status 0. It can take a snapshot of the disk.
	Returned func(snapshot func() []byte)

	// FirstSemantics keeps the operating system at semantics 1 in every run. Plans of all semantics share one image.
	FirstSemantics bool

	MayReturn      bool          // exit status 0 is no failure, even on a server
	Restart        time.Duration // after an exit; 0: an exit is a failure
	RestartOnPanic bool

	checked *Spec // for Tree.Checked; may be nil
}

// An Incarnation is one boot of a node.
type Incarnation struct {
	ID     sim.NodeID
	Host   string // the node's host name
	Number uint32 // from 1
	Seed   uint64

	Rules     semantics.Rules // of the node's operating system
	PlanRules semantics.Rules // of the run; they differ from Rules only with Spec.FirstSemantics

	SettingUp bool // the run is in its setup phase
	Lingers   bool // it is a client of package protocoltest whose process outlives its operations
	Audits    bool // it is the audit, and can read what the clients have recorded

	// Only for a native program; see tracer.Config.
	Cache   bootcache.Cache
	Records tracer.Recording
	Prelude *tracer.Prelude
}
