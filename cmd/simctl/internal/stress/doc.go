// Package stress runs the existing tests of Go packages under many seeds, each run as a guest in a world of its own.
//
//	options.go       the flags of go test that shape a run
//	select.go        finds packages, and builds them in parallel
//	env.go           the variables that a test gets, and those that it misses
//	with.go          the values of --with, and the variables that they give
//	schema.go        the script that prepares PostgreSQL
//	locale.go        chooses its locale
//	servers.go       the servers of a run
//	statements.go    their requests, replies and errors
//	missed.go        tests that look for a real service, which go test must not run
//	variables.go     inherited variables that could lead go test to such a service
//	clients.go       programs that talk to one
//	together.go      several tests in one process
//	subtests.go      the result of each subtest of a run
//	package.go       builds a package, and lists its tests
//	syntax.go        refuses source code that simctl cannot parse
//	modules.go       finds the files that its tests see
//	tier.go          chooses between a Go guest and a native program
//	cgo.go           whether the tests require cgo
//	peers.go         the programs that the tester of a lab starts
//	traced.go        a run as a native program, in the simulator
//	run.go           one run: a test, a seed and a stall
//	outcome.go       what a run showed, and which failures are the same
//	leaks.go         the goroutines that it has left
//	interleaving.go  its last steps
//	picker.go        chooses those that explain a failure
//	watch.go         its servers and RPCs, with the packages rewrite and cluster
//	state.go         the fields of a lab's Raft that the invariants read
//	prints.go        whether prints are scheduling points
//	lab.go           the defaults of a course lab
//	tolerated.go     its leaks
//	timeouts.go      the limits on a test that never ends
//	reuse.go         shares the run of a seed between purposes
//	counts.go        counts the runs by purpose
//	sweep.go         many runs in parallel
//	messages.go      the different messages of one failing line
//	support.go       tells tests that cannot work in a guest from those that fail
//	cause.go         what such a test lacks
//	limits.go        the signs of the limits of guests
//	computing.go     failures that occur only because computing takes no time
//	alike.go         finds tests that fail for one cause
//	native.go        asks go test about them
//	isolate_*.go     cuts go test off from the network
//	started.go       limits go test to what the simulator has run
//	shrink.go        the fewest stalls that still cause a failure
//	report.go        the results
//	doubts.go        what the flags have named, and was not tested
//	debug.go         one run under Delve
//
// docs/programs/stress.md has the rules and limits that users see.
package stress
