package story

import (
	"slices"
	"strings"
)

// promises says what properties promise that have no protocol in their names.
var promises = map[string]string{
	"linearizable":             "each operation takes effect at one instant between its invocation and its completion",
	"strictly-serializable":    "transactions take effect in a serial order that respects real time",
	"sequential":               "all operations fit into one total order that preserves each client's order",
	"causal":                   "no effect is visible before its cause",
	"regular":                  "a read returns the last completed write, or a concurrent one",
	"max-outage":               "while the faults allow service and clients ask, some operation succeeds within Config.MaxOutage",
	"converges":                "once faults stop, all replicas reach the same state",
	"monotonic-reads":          "a client never reads an older value than before",
	"monotonic-writes":         "a client's writes become visible in the order it made them",
	"read-your-writes":         "a client sees its own writes",
	"writes-follow-reads":      "a write becomes visible only after the writes that its client had read",
	"no-lost-write":            "an acknowledged write is never lost",
	"no-lost-update":           "no update overwrites a value that it did not read",
	"no-resurrection":          "a deleted value never reappears",
	"acknowledged-writes-kept": "an acknowledged write is never lost",
	"counter-exact":            "the counter equals the sum of all increments",
	"money-conserved":          "no money appears or vanishes",
	"all-or-nothing":           "an order completes fully, or is fully undone",
	"exactly-once":             "each submission or event takes effect exactly once",
	"same-as-replay":           "a state restored from a snapshot equals a replay of all events",

	"read-uncommitted":                  "reads return only what was written, and the writes of transactions do not interleave",
	"read-committed":                    "a transaction reads only what others have committed",
	"repeatable-read":                   "transactions that access keys by name take effect in some serial order",
	"snapshot-isolation":                "a transaction reads one snapshot, and concurrent ones do not write the same key",
	"strong-session-snapshot-isolation": "snapshot isolation holds, and a snapshot includes its client's earlier transactions",
	"strong-snapshot-isolation":         "snapshot isolation holds, and a snapshot includes all transactions that had completed",
	"serializable":                      "transactions take effect in some serial order",
	"strong-session-serializable":       "transactions take effect in a serial order that preserves each client's order",
	"strict-serializable":               "transactions take effect in a serial order that respects real time",

	"no-lost-item":           "the final read has every item that was acknowledged or read before it",
	"only-inserted-items":    "a set has only items that were inserted, each once",
	"counter-in-bounds":      "a read of a counter lies between what must and what may have been added",
	"one-message-per-offset": "sends and polls agree on the message at each offset",
	"no-duplicate-message":   "a message has one offset",
	"only-sent-messages":     "a poll returns only messages that were sent",
	"polls-in-order":         "a consumer neither skips a message nor goes back",
	"sends-in-order":         "a client's sends to a key get increasing offsets",
	"polls-start-at-offset":  "a poll starts at the offsets that it asks for",
	"committed-offsets":      "a consumer that starts at a listed offset skips only committed messages",
	"all-sends-polled":       "some poll returns each acknowledged message",

	"at-least-once":           "each acknowledged submission takes effect, and none that failed",
	"at-most-once":            "no submission takes effect twice, and none that failed takes effect",
	"atomic-commit":           "a transaction commits at all its participants or at none, as its client is told",
	"atomic-saga":             "all steps of a saga are done or all are compensated, as its client is told",
	"tokens-increase":         "each grant has a larger fencing token than the previous one",
	"no-stale-write":          "a write with an old fencing token is rejected",
	"lock-available":          "once faults stop and its clients are done, a lock can be taken",
	"exclusive-leases":        "a lock is not granted while the lease of another client lasts",
	"one-holder":              "at most one client believes that it holds a lock",
	"ids-increase":            "an id is larger than all that were issued before it was requested",
	"ids-increase-per-client": "the ids that one client gets increase",
	"disjoint-id-ranges":      "no range of time is used twice with one worker id",

	"echoed":                  "each echo is answered with its payload",
	"unique-ids":              "no id is issued twice",
	"availability":            "the required share of operations succeeds",
	"each-operation-succeeds": "each type of operation succeeds at least once",
	"on-every-node":           "in the end, every node has every acknowledged value",
	"final-reads-answered":    "every node answers a read once faults have stopped",
	"well-formed-responses":   "each response has the type and the keys that the workload specifies",
	"no-write-cycle":          "no two transactions overwrite each other",
	"protocol":                "a node answers init, and prints only messages, a line each",
	"message-storm":           "the number of messages in flight does not grow without end",
	"definite-errors":         "an operation that gets a definite error has no effect",

	"progress":              "once faults stop, an operation completes in time",
	"operations-return":     "once faults stop, every operation returns",
	"clients-finish":        "once faults stop, every client ends or keeps succeeding",
	"audit":                 "once all faults have healed, the audit succeeds",
	"setup":                 "the setup succeeds",
	"starts":                "once faults stop, a server that has a supervisor stays up",
	"comes-to-rest":         "once faults stop and the clients are done, all work ends in time",
	"in-doubt-bounded":      "no participant waits for a decision longer than a bound",
	"one-primary":           "at most one server accepts writes at a time",
	"one-leader-per-term":   "a term has at most one leader",
	"replicas-catch-up":     "a healthy replica does not stay behind its leader",
	"replicas-converge":     "whenever the system is quiet, all replicas come to hold the same",
	"clients-keep-sessions": "a healthy client keeps its session and its locks",
	"replicas-agree":        "all replicas apply the same value at each position",
	"panic":                 "the code does not panic",
	"hang":                  "the code terminates",
	"exit":                  "a server does not exit, unless it has a supervisor or a restart policy",
	"race":                  "the goroutines of a guest synchronize their accesses to shared memory",
	"deadlock":              "the goroutines of a guest do not wait for each other forever",
	"deterministic":         "the same plan gives the same run",
	"lasting-leader":        "the leader is stable while it can reach a majority",
}

// ofProtocols says it for the invariants of our protocols, by the last part of their names.
var ofProtocols = map[string]string{
	"one-leader-per-term":   "a term has at most one leader",
	"leader-append-only":    "a leader never overwrites or deletes its own entries",
	"log-matching":          "logs that share an entry are identical up to it",
	"leader-completeness":   "a leader has every entry that was committed before its term",
	"state-machine-safety":  "no two servers apply different entries at the same index",
	"durable-term-and-vote": "a server remembers its term and its vote",
	"applied-commit-last":   "a server applies only committed entries, and commits only entries in its log",
	"commit-on-disk":        "a committed entry is on the disks of a majority",
	"match-is-true":         "a leader's match index never exceeds what the follower has persisted",
	"lease-is-exclusive":    "no other leader can be elected while one holds a lease",
	"read-is-current":       "a read sees everything that was committed before it was invoked",
	"commits-own-term":      "a leader counts replicas only for entries of its own term",
	"members-in-force":      "a server uses the latest configuration of its log or snapshot",
	"replicas-catch-up":     "a healthy replica does not stay behind its leader",
	"saved-before-said":     "a server persists its state before replying",
	"noted-before-said":     "a server persists its state before replying",

	"agreement":         "no two nodes decide differently about a transaction",
	"all-voted-yes":     "a transaction commits only if every participant voted yes",
	"no-needless-abort": "a transaction with only yes votes is not aborted without a reason",
	"no-reversal":       "a decision is never changed",
	"no-stray-lock":     "a finished transaction holds no locks",

	"one-holder":                 "a lock has at most one holder",
	"no-stale-write":             "a write with an old fencing token is rejected",
	"holder-knows":               "a client knows of every lock that its session holds",
	"healthy-keeps-session":      "a healthy client keeps its session and its locks",
	"tokens-increase":            "each grant has a larger fencing token than the previous one",
	"owner-removes":              "only its holder or lease expiry releases a lock",
	"failed-try-changes-nothing": "a failed acquire changes nothing",
	"first-come-first-served":    "clients get a lock in the order of their requests",

	"unique":          "no id is issued twice",
	"increasing":      "a generator's ids increase",
	"disjoint-ranges": "no two incarnations or holders of a worker id use overlapping ranges of time",
	"positive":        "no id is negative",
	"fields":          "an id encodes the correct time, worker and sequence number",

	"one-owner":           "a range of keys has one owner at a time",
	"one-owner-per-epoch": "a range of keys has one owner in each epoch",
	"handover":            "a new owner has every write that the previous owner acknowledged",
}

// Promise says what a property promises; "" if it is none that this project knows.
func Promise(property string) string {
	protocol, name, ok := strings.Cut(property[strings.LastIndexByte(property, '/')+1:], ".")
	switch {
	case !ok:
		return promises[protocol]
	case slices.Contains([]string{"raft", "decisions", "twopc", "threepc", "lock", "snowflake", "shard"}, protocol):
		return ofProtocols[name]
	}
	return ""
}
