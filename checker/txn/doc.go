// Package txn checks the isolation of transactions. It follows Adya's thesis (Weak Consistency, 1999) and
// Elle (Kingsbury and Alvaro, VLDB 2020), and uses Elle's names for levels and anomalies.
//
//	report, err := txn.Check(h, txn.Options{})
//	result := report.Result(txn.Serializable)
//	// violated: G2-item: c2#1 read x and missed the 1 that c1#1 appended; c1#1 read y and missed the 2 that c2#1 appended
//
// The operations of a history are ops.Txn, answered by ops.TxnResult. No value may be written to a key
// twice, so that every read names its writer. A transaction of unknown outcome counts as committed if a
// committed one read its write, and as aborted otherwise.
//
// Reads, and the order of each key's versions, give a graph of dependencies. Every level forbids the cycles
// of some part of that graph, so a pass over it decides the level in linear time. The longest read of a
// list shows the order of its versions. Registers, and appends that were never read, leave the order
// open. There the checker adopts an order for two writes only if the opposite one closes a forbidden
// cycle, and then tries to complete the order by guessing.
//
// A violation is always real. A pass is proved if Report.Complete says so, which it does:
//
//   - for lists at every level but those of snapshot isolation, and there too if every append was read
//     (at read uncommitted, only for keys whose reads agree and show no aborted append);
//   - for registers at read uncommitted and read committed;
//   - otherwise whenever the guesses succeed. If they fail, an anomaly may remain hidden, since deciding
//     that is NP-complete; the result's detail says so.
//
// Limits: there are no predicate reads, so repeatable read and serializable forbid the same histories.
// A history of registers cannot show G0, as it hides the order of writes.
//
// Contents: level.go the levels · report.go Check and its results · index.go keys and writes ·
// lists.go, registers.go, reads.go what reads show · time.go process and real-time order · graph.go
// dependencies and their components · search.go paths · cycles.go the shortest forbidden cycle ·
// infer.go orders of writes that reads leave open · words.go sentences.
//
// # Design
//
// Every isolation level is one search for cycles. For snapshot isolation a transaction is split into its start and its
// commit, so a cycle of that graph is exactly one without two anti-dependencies in a row. Real time is a chain of auxiliary
// nodes, and all readers of a version reach its unordered successors through one hub, so the graph stays linear. Verdicts
// come from strongly connected components; only the search for a short cycle is bounded, and it cannot change a verdict.
//
// # Reports
//
// For your own tool, txn.Check returns a report on all levels. story.OfResult words a result, story.CycleOf its cycle and
// story.TxnSteps one transaction; Teller.Anomaly adds the events of a trace, and page.WriteAnomaly draws it.
//
//   - Ordering writes has a budget, which grows with the history. When it runs out the result is inconclusive, never a
//     pass. Everything else takes linear time.
//   - The cycle is the shortest that a bounded search finds. In a very large tangle, a G-single can be reported as
//     G-nonadjacent.
package txn
