package story

import (
	"slices"
	"strings"
)

// promises says what properties promise that have no protocol in their names.
var promises = map[string]string{
	"linearizable":             "each operation takes effect at one instant between its invocation and its completion",
	"strictly-serializable":    "transactions take effect one after the other, in the order in which clients saw them end",
	"sequential":               "all operations fit into one order that keeps the order of each client",
	"causal":                   "what follows from something is not seen before it",
	"regular":                  "a read returns the last write that had ended, or one under way",
	"converges":                "once faults stop, all replicas come to hold the same",
	"monotonic-reads":          "a client never reads an older value than before",
	"monotonic-writes":         "the writes of a client are seen in their order",
	"read-your-writes":         "a client reads what it has written",
	"writes-follow-reads":      "a write is seen after what its client had read",
	"no-lost-write":            "an acknowledged write is kept",
	"no-lost-update":           "no update overwrites another one unseen",
	"no-resurrection":          "what was deleted stays deleted",
	"acknowledged-writes-kept": "an acknowledged write is kept",
	"counter-exact":            "the counter is the sum of all that was added",
	"money-conserved":          "no money appears or vanishes",
	"all-or-nothing":           "an order is done as a whole, or not at all",
	"exactly-once":             "a read model counts each event once",
	"same-as-replay":           "a state from a snapshot equals the one from all events",

	"progress":         "once faults stop, an operation completes in time",
	"in-doubt-bounded": "no participant waits for a decision longer than a bound",
	"one-primary":      "at most one server accepts writes at a time",
	"panic":            "the code does not panic",
	"hang":             "the code comes to an end",
	"deterministic":    "the same plan gives the same run",
	"lasting-leader":   "a leader stays one while it reaches a majority",
}

// ofProtocols says it for the invariants of our protocols, by the last part of their names.
var ofProtocols = map[string]string{
	"one-leader-per-term":   "a term has at most one leader",
	"leader-append-only":    "a leader never changes its own entries",
	"log-matching":          "logs with an equal entry are equal up to it",
	"leader-completeness":   "a leader has every entry that was committed before its term",
	"state-machine-safety":  "no two servers apply different entries at one place of the log",
	"durable-term-and-vote": "a server remembers its term and its vote",
	"applied-commit-last":   "a server applies only what is committed, and commits only what it has",
	"commit-on-disk":        "a committed entry is on the disks of a majority",
	"match-is-true":         "a leader believes of its followers only what is true",
	"read-is-current":       "a read sees all that was committed when it was invoked",
	"commits-own-term":      "a leader commits by counting entries of its own term only",
	"saved-before-said":     "a server persists its state before replying",
	"noted-before-said":     "a server persists its state before replying",

	"agreement":         "no two nodes decide differently about a transaction",
	"all-voted-yes":     "a transaction commits only if every participant has said yes",
	"no-needless-abort": "a transaction that all agree to is not aborted without a reason",
	"no-reversal":       "a decision is never changed",
	"no-stray-lock":     "nothing stays locked for what is over",

	"one-holder":                 "a lock has at most one holder",
	"no-stale-write":             "a write with an old token is refused",
	"tokens-increase":            "each grant has a larger token than the one before",
	"owner-removes":              "a lock is removed by its holder or by time",
	"failed-try-changes-nothing": "a refused attempt changes nothing",
	"first-come-first-served":    "clients get a lock in the order of their requests",

	"unique":     "no id is given twice",
	"increasing": "a generator's ids grow",
	"positive":   "no id is negative",
	"fields":     "an id holds the time, the worker and the number that it was made from",

	"one-owner":           "a range of keys has one owner at a time",
	"one-owner-per-epoch": "a range of keys has one owner in each epoch",
	"handover":            "a new owner has all that the old one had acknowledged",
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
