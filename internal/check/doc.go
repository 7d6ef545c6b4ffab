// Package check is the stage that judges a run. The checkers of histories are in the public package [distsim/checker]
// and below it. This folder has what they share, and the checks that need more than a history.
//
//   - resilience: whether a service has recovered from faults, compared with a run without any
//   - lockwait: a client that waits for a lock which nobody holds
//   - mistakes: the ways in which a user's nodes bypass the simulation, as a test finds them; cmd/simlint checks without a run
//   - raftmirror: the invariants of Raft for any implementation
//   - witness, falsified: whether a checker could have failed
//   - safety, lookahead, visualize: rules, records and pictures that several checkers use
package check
