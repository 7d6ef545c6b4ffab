// Package process runs one incarnation of a guest as a child process, one step at a time.
package process

import (
	"os"
	"time"
)

// A Command describes the process.
type Command struct {
	Executable *os.File
	Counters   *os.File // for coverage, as descriptor 5; may be nil
	Args, Env  []string // Args begins with the program's name
	Seed       uint64
	Emulator   []string      // runs the executable, such as qemu-aarch64; nil: it runs natively
	Limit      time.Duration // of the CPU time of one step; negative: none
	Attach     func(pid int) // if set, it is called while the process waits for its first events

	CPUTime *time.Duration // if set, it gets what the process has used, once that is gone
}

// A Reply is what a guest has left in its mailbox. Its slices are good until the next call.
type Reply struct {
	Effects []byte // a batch, which may be incomplete if End is set
	Printed []byte // by the guest's runtime
	End     *End   // nil: the process goes on
}

// An End says why a process is gone although it has not announced its exit.
type End struct {
	Hung   bool   // it exceeded Command.Limit, and Printed has its stacks
	Status string // otherwise, such as "exit status 2" or "signal: killed"

	// Trouble is what the real machine has done to it, and the remedy, unless Printed has the report of a crash. It
	// completes a sentence about the program.
	Trouble string
}
