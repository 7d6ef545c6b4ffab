// Package tracee has the real processes of a native node. A tracer reaches them only through [Machine.Perform], and they
// own no socket, signal mask or writable file. So their state is a function of the operations so far, which is what lets
// package checkpoint replace them with a record of those.
//
//	ops.go       the operations, with their inputs and outputs
//	machine.go   processes and threads, and trouble with the real machine
//	stub.go      the only real executable, and its seccomp filter
//	ptrace.go    registers, stops, memory, and real calls within a thread
//	run.go       runs a thread until its next call, and enters and leaves signal handlers
//	spin.go      detects loops that wait without a system call
//	affinity.go  keeps the tracer and the running thread on one processor
//	shared.go    the memory that processes share
//	save.go      writes all processes to a snapshot
//	restore.go   makes them again from one
package tracee

import "embed"

// Sources are the Go files of this package. What it has saved is good only for the same code.
//
//go:embed *.go
var Sources embed.FS
