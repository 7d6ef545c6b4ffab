// Package checker decides whether a history, the list of the clients' operations and their results, is linearizable.
// Start with these names:
//
//   - [Spec] describes a sequential object, such as a register. Package [distsim/checker/spec] has ready-made ones.
//   - [Linearizable] checks a history against a Spec. In a test, call [distsim/sim/simtest.Linearizable] instead.
//
// If you already have a porcupine.Model, use [Porcupine]. Other properties have their own packages:
// [distsim/checker/txn] for transactions, [distsim/checker/replicated] for weaker consistency, and
// [distsim/checker/service] for services such as queues and locks.
//
// A history is linearizable (Herlihy and Wing 1990) if every operation takes effect at one instant between its
// invocation and its response, and the results are those of the sequential object.
//
//	results, err := checker.Linearizable(h, spec.KV(), 0)
//	verdict := checker.Merge(results)
//	// violated: stale read: c2#1 get(k1) returned "c1#1" although
//	// c1#2 put(k1,"c1#2") was acknowledged before c2#1 began and nothing
//	// wrote "c1#1" in between
//
// For registers and maps in which all written values differ, as in the built-in workloads, the check takes O(n log n)
// time (see Spec.Order). For other histories, this package alternates between its own search and that of Porcupine. It
// gives three guarantees:
//
//   - The same history gives the same bytes. Order comes from sequence numbers,
//     never from time; partitions are judged one after another; the budget counts
//     steps of the specification, not seconds.
//   - A search that runs out of budget says unknown, never holds or violated.
//   - Every sentence about a violation is a proof of it: it is printed only after
//     its claims were verified on the history.
//
// In general, deciding linearizability is NP-complete. Operations of unknown outcome make a search slow, because each
// may take effect at any later point. Spec.ReadOnly and Spec.Matters let the checker leave out those that make no
// difference.
//
// # Searches that get stuck
//
// If the search gets stuck on a register, or on a key without appends, the checker tries smaller histories. Each is a
// window around the operation at which the search got stuck, with all values or only some. Such a history is
// linearizable whenever the real one is, so a violation in it is a real violation. This finds a few contradictory
// operations in a history of any length, though perhaps not the earliest ones. A Spec provides the smaller histories in
// its field Refute.
//
// For a key with appends, the search treats all values that are not a prefix of any result as one state.
//
// # Unknown outcomes in a Porcupine model
//
// Pass history.Unknown to [Porcupine]. Step then gets that as the output of an operation of unknown outcome, and must
// return true and the state after it. The default, nil, works the same way, and is safe only if no read returns nil.
//
// If the writes of your model ignore their output, you can use the model unchanged. Pass an ordinary output, such as
// kvOutput{}, which Step treats like any other. If Step then rejects an operation, the checker takes it for a read.
//
// To find mistakes in the model, the checker also calls Step with other outputs, and ignores panics in those calls. If
// a rejected operation turns out to change the state, you get an error instead of a violation. If Step turns out to
// treat a real result like an unknown outcome, a test ends with an error. These extra calls can miss a mistake.
package checker
