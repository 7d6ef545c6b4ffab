// Package host is the simulator's side of a guest: a node that turns the kernel's messages into events for
// the guest's process, and its effects into calls of the kernel.
//
// # The way of a call
//
// A guest calls fsync, and package linux puts a wire.Sync into the batch with which the guest ends its step. effects.go
// decodes that batch, and node.effect passes each effect on: this one to package disk, and those about sockets to
// package network. The disk has the kernel sync the file, where faults apply, and sends the node a message that
// arrives when the sync is done. That message begins another step, whose events include wire.Synced. Go guests and
// native programs differ only below the mailbox, and in the effects of native.go.
//
// # Files
//
// The life of a process:
//
//	spec.go     describes a guest
//	node.go     the node: its boot, and its loop over messages
//	step.go     gives the process its events, and sets its timer
//	effects.go  carries out what the process has done
//	launch.go   how a native program is started, and its environment
//	image.go    what the tracer is told of a container image
//	volumes.go  the copies of a shared volume
//	expand.go   replaces the placeholders in arguments and variables
//	start.go    compiles and starts a process, and attaches a debugger
//	account.go  counts its work, and limits its CPU time
//	address.go  the addresses of services
//	names.go    their name server
//	ports.go    their ports on localhost
//	permissions.go  the accesses that Docker would refuse
//	end.go      SIGTERM, exits, crashes and hangs
//	policy.go   whether a service starts again after an exit
//	trouble.go  tells trouble of the real machine from a failure of the program
//	stack.go    tidies the stacks of a crash
//	race.go     reads a report of the race detector
//	gocrash.go  reads a panic or a race from the output of a native Go program
//	stores.go   collects the stores to mapped files before a crash
//	memory.go   what outlives a process while its machine stays up
//	sharing.go  what it has in common with those of other runs
//
// What a guest reports:
//
//	logs.go        its output, and the patterns that set view fields
//	lastwords.go   the lines that an exit is reported with
//	recovered.go   the panics that net/http has recovered and logged
//	console.go     standard input and output as a protocol
//	state.go       the state that it shows to invariants
//	applied.go     the entries of its log that it has applied
//	operations.go  the operations that a client records
//	history.go     those that a native program appends to $SIM_HISTORY
//	recorded.go    all of them, in a file for the audit
//	assertions.go  the assertions of the Antithesis SDK
//	records.go     joins the pieces in which those are written
//	inspect.go     stacks and open operations, on request
//	calls.go       the HTTP requests that a server has yet to answer
//	exceptions.go  the uncaught exceptions in its log
//	snapshot.go    what each goroutine or thread waits for, on request
//
// Faults, and special guests:
//
//	stalls.go    tells a guest which stalls are in force
//	late.go      lets timers fire late in a long outage
//	children.go  kills one process of a native node
//	freeze.go    stops the process while its network goes on
//	native.go    the effects that only a tracer sends
//	container.go a service of a Compose file: its health check, and its command as an operation
//	health.go    runs a health check on request
//	inputs.go    what a service depends on outside the simulation
//	shell.go     a service that starts the test commands of Antithesis on request
//	alone.go     a guest that is the only node, such as a test binary
//	observe.go   what a test binary reports or asks without a mark in the trace
//	modules.go   the files of its modules
//	outside.go   its servers, and the places that it tries to reach in vain
//	meter.go     reruns of it that measure real CPU time
//	points.go    the steps of its goroutines
package host
