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
//	halfopen.go       waits on half-open connections that the chain has not come to
//	logs.go           errors that a node has logged
//	faults.go         the fault that a line goes back to
//	stacks.go         the stacks of the threads in a chain
//
// # Design
//
// Waits are found only when a run is shown. A run that keeps its records asks each guest for its threads, sockets and locks
// as faults begin and at a liveness violation, which adds no record. The chain of waits joins that with the trace, so hunts
// pay nothing for it.
//
// # What the chain says of a node
//
//   - waits for a reply, or for data after a subscription: since when, and what became of the connection
//   - waits for a mutex: the holder, and what that waits for in turn
//   - waits for a channel, a timer or the like: the function and line, and whether any timer is due soon
//   - retries in vain: the answer, error or refusal that it keeps getting, or that it has not retried since the faults
//     ended
//   - has gone silent: the poll or subscription that it no longer sends, and its last request and error
//   - has lost a thread: the error with which Python or Java has ended it
//   - keeps exiting, or is down: since when, and why
//   - is a database that does not answer: the session that holds the advisory lock, or else one that has long been idle in
//     a transaction
package waits
