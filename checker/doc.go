// Package checker judges histories: given what clients asked and heard, did the
// system keep its promise?
//
// The promise checked here is linearizability (Herlihy and Wing 1990): every
// operation takes effect at one instant between its invocation and its response,
// and the answers are those of a sequential object. The object is a Spec; ready
// ones live in package spec. [Porcupine] takes a porcupine.Model instead.
//
//	results, err := checker.Linearizable(h, spec.KV(), 0)
//	verdict := checker.Merge(results)
//	// violated: stale read: c2#1 get(k1) returned "c1#1" although
//	// c1#2 put(k1,"c1#2") was acknowledged before c2#1 began and nothing
//	// wrote "c1#1" in between
//
// Registers and maps whose written values differ, as those of our workloads do, are decided in
// O(n log n), whatever is concurrent or in doubt (Spec.Order). For everything else a search of
// our own and Porcupine take turns. This package adds types, an explanation, and three promises:
//
//   - The same history gives the same bytes. Order comes from sequence numbers,
//     never from time; partitions are judged one after another; the budget counts
//     steps of the specification, not seconds.
//   - A search that runs out of budget says unknown, never holds or violated.
//   - Every sentence about a violation is a proof of it: it is printed only after
//     its claims were verified on the history.
//
// Limits: deciding linearizability in general is NP-complete, and what makes a search slow is
// operations of unknown outcome, each of which may take effect at any later
// point. Spec.ReadOnly and Spec.Matters remove those that make no difference.
//
// # Searches that get stuck
//
// If the searches of a register or of a key without appends get stuck, smaller histories are searched that have a legal
// order whenever the real one has: a window around the operation at which they got stuck, with all values or only some. That finds a few operations
// that contradict each other after any amount of traffic, though perhaps not the first ones to. In Go this is the field
// Refute of a checker.Spec. For a key with appends, all texts with which no answer begins are searched as one state.
//
// # Unknown outcomes in a Porcupine model
//
// Pass history.Unknown to [Porcupine]. Step then gets that as the output of an operation of unknown outcome, and must
// return true and the state after it. The default, nil, works the same way, and is safe only if no read returns nil.
//
// A model without such a case can be used unchanged if its writes ignore their output: pass an ordinary output, such as
// kvOutput{}, and let Step treat it like any other. An operation that Step then rejects counts as a read.
//
// The checker also calls Step with other outputs, and ignores panics in those calls. If they show that a rejected
// operation can change the state, you get an error instead of a violation. If they show that Step accepts a true answer
// as it does an unknown outcome, a test prints a warning. These probes can miss a mistake.
package checker
