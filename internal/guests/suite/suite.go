// Package suite lets simctl run the test binary of a package as a guest, without adding names to package guest.
package suite

import (
	"time"

	"distsim/sim"
)

// Build compiles the tests of a package. Package sim/guest/testbinary sets it.
var Build func(Target) (Binary, error)

// A Target is what to compile.
type Target struct {
	Dir     string // where the go command runs
	Package string
	Tags    string // "": those of GOFLAGS
	DWARF   bool   // for a debugger
	Race    bool   // with the race detector
}

// A Binary returns the build function of a client that is the only node of its world.
type Binary func(Process) func() sim.Node

// A Process is one start of a test binary.
type Process struct {
	Name      string // of the program
	Args, Env []string

	Dir   string            // the working directory, which is among Dirs
	Dirs  []string          // clean absolute paths
	Files map[string]string // content by clean absolute path

	Timeout time.Duration // of virtual time, after which it violates the property "timeout"

	// Attach, if set, is called before the program's first statement, which waits for it. CPU time is then unlimited.
	Attach func(pid int)
}

// Unsupported begins the coverage probe of each system call that was refused.
const Unsupported = "unsupported: "

// ErrorMark is put before each line that t.Error, t.Fatal and the like print.
const ErrorMark = "\x0f"
