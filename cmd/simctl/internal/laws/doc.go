// Package laws has only tests. They state what must be true of distsim's verdicts for any service, and check it on a
// corpus of services that each have a correct mode and several bugs.
//
//	laws_test.go      the laws
//	moves_test.go     the law of moves made by hand
//	struck_test.go    the law that a bug which has struck is reported
//	search_test.go    finds a seed that shows a bug
//	subject_test.go   what the laws need to know of a service
//	settings_test.go  the planners and the further faults that each correct service must pass
//	corpus_test.go    the services that are tested from Go
//	durable_test.go   more of those, whose servers save their state
//	projects_test.go  finds the Compose projects in testdata/laws
package laws
