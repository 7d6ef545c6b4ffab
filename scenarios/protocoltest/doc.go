// Package protocoltest tests your own replicated store, two-phase commit or lease lock in go test. You keep your
// messages, timers and files, and fill in a short adapter: a [Raft], [Store], [Set], [TwoPhaseCommit] or [Lock].
//
// Each adapter has two methods. Config returns [simtest.Standard] with the checkers for the protocol. Build adds the
// servers, clients and invariants to a world. Pass both to [simtest.Check]:
//
//	simtest.Check(t, myRaft.Config(), myRaft.Build)
//
// [GuestRaft], [GuestTwoPhaseCommit] and [GuestLock] do the same for existing programs, which run as guests.
//
// Both methods panic if a required field is missing. If the State function of an adapter does not show what the servers
// do, the test fails with the property "adapter". docs/reference/own-protocol.md shows all adapters, and lists their properties.
package protocoltest
