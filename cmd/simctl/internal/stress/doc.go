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
// docs/programs/stress.md has the rules and limits that users see. The sections below have the details that it leaves out.
//
// # Tests that time out
//
// Unless --timeout, -count or -shuffle is given, a test that keeps timing out gets fewer runs. If its first 4 seeds time
// out, the others up to 24 get a minute each to pass. If some seeds pass, it gets no more after 5 timeouts.
//
// # Course labs
//
// A clerk begins one operation in 20 ms, and one in 200 ms after the test's first 1,100. Beyond a burst of 200 calls and
// 200 a second, a ClientEnd delays calls by up to 100 ms. Shrinking starts no more runs after 5 CPU-seconds. A panic or a
// data race after a test still fails it, because under go test it would hit the next test.
//
// # The native tier
//
// By default these tests use it: all tests of a package that needs cgo, or whose TestMain fails to start a process; those
// of a lab whose code names a program main/NAME.go by the string "NAME"; and a test that fails on its first seeds with a
// refused process, a missing executable or a need for cgo. A test stays a guest if one of its subtests works there, if it
// shares its process with a test that has not failed, or if it has tried to start a client such as psql.
//
// # The servers of --with
//
// A named user accepts any password, unless all URLs with that user give the same one. Without ICU, or before
// PostgreSQL 15, locale -a must list the locale. Once a server has been idle for 5 s, its timers of 10 ms or more can
// fire late, by up to 1/32 of the further idle time.
//
// # Keys of --json
//
// Each test has its subtests. Several packages are listed under packages, with an error in those that cannot run.
// same_as names the first test with the same failure, and only_leaks marks a test that fails only for leaks. runs counts
// the runs of the seeds, and further_runs all others by their purpose.
package stress
