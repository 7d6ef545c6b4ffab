// Package waits finds the chain of waits behind a liveness violation or a deadlock of guests, from the trace and its final
// snapshot. Each line has the records that prove it; package evidencetest checks them.
//
//	waits.go          the entry, and the state of the search
//	path.go           the links from the violation to a line, without which that is a hint
//	connections.go    connections and requests as the search reads them
//	operations.go     operations that stay open, or keep failing
//	threads.go        what threads wait for, and who holds their mutexes
//	replies.go        replies that do not come, and the servers that owe them
//	sessions.go       database sessions that hold locks
//	retries.go        attempts that keep getting the same outcome
//	silence.go        what a node no longer sends or reads
//	subscriptions.go  subscriptions that were lost and not renewed
//	logs.go           errors that a node has logged
//	faults.go         the fault that a line goes back to
//	stacks.go         the stacks of the threads in a chain
package waits
