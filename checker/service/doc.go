// Package service checks what services commonly promise, from the operations of their clients alone. It works for
// handlers and for guests.
//
//	cfg.Judge = service.ExactlyOnce
//
//	cfg.Judge = simtest.Judges(service.Leases, service.UniqueIDs)
//
// Each checker reads its own operations of package ops, and ignores all others. An operation that failed has no
// effect; one of unknown outcome may have one, or not. An output of the wrong type is an error of the test, and no
// verdict on the system.
//
// What no waiting can repair, such as a duplicate, is Violated, and any operation can prove it. What is only
// missing is Stalled, and only the latest read of an audit (history.Op.Audit) can prove it. A checker that needs an
// audit and has none returns Unknown. So does one that finds none of its operations although others succeeded.
// A property has a result for each of its anomalies, so that a known one hides no other.
// A result is Vacuous if the history has too few of them to violate the property, such as a single id.
//
// Limits: clients see neither the order of concurrent operations, nor what happens after the last audit.
//
// Contents: once.go effects of submissions · atomic.go, decisions.go transactions and sagas · leases.go fencing ·
// available.go stuck locks · exclusion.go, claims.go two holders at once · ids.go unique and increasing ids ·
// id.go their types · order.go their order · timebased.go worker ids and time ·
// audit.go reads and what they may show · realtime.go the order of operations · result.go verdicts.
package service
