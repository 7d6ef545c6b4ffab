// Package laws has only tests. They state what must be true of distsim's verdicts for any service, and check it on a
// corpus of services that each have a correct mode and several bugs.
//
//	laws_test.go      the laws
//	outline_test.go   the laws of outlines
//	moves_test.go     the law of moves made by hand
//	address_test.go   the laws of servers that get new addresses
//	inbox_test.go     the laws of half-open connections, large pools and doubled requests
//	secrets_test.go   the law that no trace has a secret
//	struck_test.go    the law that a bug which has struck is reported
//	gate_test.go      what the gate leaves to the release checks
//	search_test.go    finds a seed that shows a bug
//	subject_test.go   what the laws need to know of a service
//	settings_test.go  the planners and the further faults that each correct service must pass
//	corpus_test.go    the services that are tested from Go
//	durable_test.go   more of those, whose servers save their state
//	protocol_test.go  a Raft whose state the invariants see
//	projects_test.go  finds the Compose projects in testdata/laws
//
// # What the gate samples
//
// gate_test.go says which services and bugs the gate has. It samples a few seeds of each
// correct mode, and tries each other planner or set of faults on one service. It searches for a bug only if its seed in
// first-seeds.txt no longer shows it. `sweeps` runs the whole corpus with 200 seeds and all settings, and shrinks every bug.
//
// A bug that has struck is reported: each bug prints `damage done` when it does lasting damage, and that seed must fail, or
// its summary must name the limit that the bug declares. struck_test.go describes the marks. The gate samples one seed, and
// `sweeps` runs 24.
//
// Give a new feature a service in the corpus, with a correct mode and bugs that the variable BUGS switches on. For a test
// in Go, add it to corpus_test.go. A Compose project needs only a folder in testdata/laws, with a laws.yaml that lists its
// bugs, as in tiers. subject_test.go explains the keys. A new planner or option for faults is a line in settings_test.go,
// and every service then gets it.
package laws
