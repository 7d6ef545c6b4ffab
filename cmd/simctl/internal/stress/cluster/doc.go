// Package cluster reads the events of the guest's package watch. It checks Raft's safety, and describes the servers
// and their RPCs up to the first failure of a run.
//
//	cluster.go  the servers and their changes
//	safety.go   the check
//	named.go    that of the fields which --state names
//	monitor.go  the invariants, which both share with protocoltest
//	silence.go  leaders without heartbeats
//	network.go  partitions
//	calls.go    which server has handled which call
//	report.go   the description
//	history.go  its rows about servers
//	page.go     the run for the player
//
// docs/programs/stress.md#servers-and-rpcs says what a report can show.
package cluster
