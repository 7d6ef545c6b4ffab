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
//
// # Operations
//
//   - A Decision is Committed, Aborted or Undecided. Participants defaults to all that are read. A participant may leave
//     out aborted transactions, but must keep listing committed ones.
//   - Record a request that extends a lease as Renewed, and one that only finds that its client has the lock as
//     AlreadyHeld. Both may have the client's own token; as Granted that is a repeated token.
//   - Writes that are equal and have a Value are retries of one write, so a resource may give a retry the answer that it
//     has stored.
//   - Work that the audit itself submits is missing once it has had as long as the slowest of its earlier submissions took.
//     Of its transactions, those of the first attempt must settle. In a file, the work of final reads is never missing.
//   - Clients cannot tell the order of two concurrent writes, or when one that timed out arrived. Read AcceptedTokens to
//     check those too. If a lock guards several resources that compare tokens on their own, name each in Resource.
//
// # Mutual exclusion
//
// A Try or an Acquire must enclose the request that the service answers, so do not record a look at a library's cached
// state as one. If a library reports a leadership through callbacks, record an Acquire that starts the campaign and waits
// for the first callback, and a Release in the second. Its renewals are hidden, so use only OneHolder.
//
//   - ExclusiveFor counts a lease from the beginning of its request, and compares two grants at a time. So a slow reply
//     causes no false alarm, but a request that waits for longer than a lease is not checked. If a server's clock may run
//     fast or jump ahead, pass the shortest true length: 1,980 ms for 2 s with a drift of 1%.
//   - The tolerance of OneHolder is how long a holder may go on after another has got the lock. It can be near 0 if holders
//     stop before their lease can end. If they learn of the loss from a heartbeat or a broken connection, it is the
//     heartbeat's period plus its timeout. Add the drift of clocks.
//   - No lock can stop a paused holder from waking up in its critical section. So OneHolder adds to the tolerance all the
//     time for which `pause`, `stall` and `slow` have held up the client since its last successful request. Only fencing
//     tokens protect a resource from that.
//   - A release that timed out can arrive after its client has taken the lock again, and free it. That is a violation; give
//     each acquisition a value of its own.
//
// # Ids
//
// An id is an integer or a string of any type, or a slice or array of bytes. Strings and bytes are ordered by length, and
// then byte by byte. That fits decimal numbers ("9" is less than "10") and ids of a fixed width, such as ULIDs. If all ids
// are equally many decimal numbers with `-` between them, as in Redis streams, they are ordered number by number.
//
// A restart on a clock that was set back shows in the ids alone. Two servers that share a worker id and whose clocks agree
// do not, so name the server: return `ops.Issued{IDs: id, By: "n2"}`. Where worker ids are leased, By must differ from
// lease to lease.
package service
