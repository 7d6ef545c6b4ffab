// Package host runs the Raft library go.etcd.io/raft/v3, unmodified, as a simulated node.
//
// The library has no loop: its host tells it of messages and of time, and does what it asks
// for. Here the host is a handler, so the simulator decides when a message or a tick comes,
// how long the disk takes and when the machine crashes.
//
//	simulator → Step → library → work → messages, file, state machine
//
// It saves in the plain order of the library's documentation: what a Ready says is written,
// its messages leave when that is durable, and the next Ready waits. With AsyncWrites a
// message waits for the disk only if the library attaches it to a write; the others leave at
// once (Env.SendNow), and what nothing waits for is not synced.
//
// What the simulator asks of code that it runs, and how it is met: the library draws from
// crypto/rand, so each call has the machine's own draws in its place (call.go); it shares
// memory between messages and its log, so messages are copied (wire.go); what it logs goes into the
// trace (logger.go). A panic of the library is a violation of the property panic.
package host
