package challenge

import (
	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/internal/run"
)

// All lists the challenges, the easiest first.
func All() []*Challenge {
	return []*Challenge{splitBrain(), livelock(), blockedCommit(), twoHolders(), figure8()}
}

func quiet(scenario string, seed uint64, set ...string) whatif.Path {
	return whatif.Path{Origin: whatif.Origin{Scenario: scenario, Seed: seed, Set: set}, Changes: []string{"quiet"}}
}

func splitBrain() *Challenge {
	return &Challenge{
		Name:  "split-brain",
		Title: "Lose an acknowledged write",
		Task:  "A server acts as primary when it hears no lower-numbered one. Split and heal the network so that the store acknowledges a write, and then discards it.",
		Hints: []string{
			"A server cannot tell a dead primary from one that it cannot reach.",
			"Click n1, and cut it off. Play until n2 is a primary too.",
			"Click n2, and send it a put. Play until it is acknowledged.",
			"Click any node, and heal the network. n2 steps down and copies the store of n1.",
		},
		Start:    quiet("split-brain", 1, "nodes=3", "clients=2", "ops=2"),
		Property: "acknowledged-writes-kept",
		Requests: []string{"put: {key: x, value: red}", "put: {key: x, value: blue}", "get: {key: x}"},
		Fix: Fix{"Raft", "against split-brain-quorum",
			"Raft gets the same faults and requests at the same times. It acknowledges a write only when a majority has it."},

		stages:    []stage{{"two primaries", violates("one-primary")}, {"an acknowledged write", writeAcknowledged}},
		goal:      "the loss of an acknowledged write",
		objection: notByPartition,
	}
}

func livelock() *Challenge {
	start := quiet("livelock", 1, "nodes=4", "wait=short")
	start.Changes = append(start.Changes, "skew n1 rate 4 at 0s", "skew n1 rate 1 at 60ms")
	return &Challenge{
		Name:  "livelock",
		Title: "Cause a livelock, then cure it",
		Task:  "All election timeouts are equal; n1 leads thanks to a head start. Leave all servers running, but unable to elect a leader.",
		Hints: []string{
			"Each heartbeat resets the timers of all followers at once. What if they all run out together?",
			"Crash n1 while it leads, and play a few terms: each candidate votes for itself.",
			"Restart n1. Its one vote gives no candidate a majority.",
			"To cure it, the timers must differ. Play two more terms, and make the clocks of n2 and n3 run at 0.5×.",
		},
		Start:    start,
		Property: faults.ProgressProperty,
		Fix: Fix{"random timeouts", "against livelock-randomized",
			"The same faults at the same times, with election timeouts drawn from 150 to 300 ms. Undo your cure, if any, to compare with the livelock."},

		stages: []stage{{"a new election", func(r *run.Result) bool { return termBegins(r, 2) > 0 }}},
		goal:   "elections that keep failing",
		objection: func(r *run.Result) string {
			if r.Liveness.Lasso == nil {
				return "The checker cannot prove that they fail for ever. Try it with fewer moves."
			}
			return faultLeft(r)
		},
		cure: "This run reaches a livelock: all servers run, and no leader is elected. Now cure it, with a move at least two terms later.",
	}
}

func blockedCommit() *Challenge {
	return &Challenge{
		Name:  "blocked-commit",
		Title: "Block two-phase commit",
		Task:  "n1 coordinates transfers between accounts on n2 and n3. Keep a running participant in doubt, with its account locked, for more than 2 seconds.",
		Hints: []string{
			"A participant that has voted yes may neither commit nor abort on its own.",
			`Click n1, and send it a transfer. Press "next change" until a participant has voted yes.`,
			"Crash n1 before it sends its decision, and leave it down.",
		},
		Start:    quiet("twopc-blocking", 1, "participants=2", "accounts=2", "clients=1", "ops=1", "down=1s", "bound=2s"),
		Property: "in-doubt-bounded",
		Requests: []string{"transfer: {a1: -30, a2: 30}", "audit: [a1, a2]"},
		Fix: Fix{"three coordinators", "against twopc-raft n2=n4 n3=n5",
			"The same faults and requests at the same times. n1 to n3 share decisions by Raft, and the participants are n4 and n5. In a split, the two new servers stay with the nodes that you did not cut off."},

		stages:  []stage{{"a yes vote", func(r *run.Result) bool { return len(showing(r, "transactions", "prepared")) > 0 }}},
		goal:    "a wait of over 2 seconds for the decision",
		explain: whyNotBlocked,
	}
}

func twoHolders() *Challenge {
	const property, boundPPM = "lock.one-holder", 50_000 // the default of the parameter bound
	return &Challenge{
		Name:  "two-holders",
		Title: "Get two holders of one lock",
		Task:  "A holder trusts its 1-second lease by its own clock, and allows for 5% of drift. Make a clock more than 5% fast or slow, and then get c1 and c2 into the critical section together, without a pause or an early timer.",
		Hints: []string{
			"The servers end a lease by their clock, the holder by its own. Which must be slower?",
			"Make the clock of c1 run at 0.5×, and send an acquire from c1. Play until the grant has reached c1.",
			"Cut c1 off, so that it cannot renew its lease.",
			"Without moving the cursor, send an acquire from c2.",
		},
		Start:    quiet("lock-skew", 1, "clients=2", "ops=1", "ttl=1s"),
		Property: property,
		Requests: []string{"acquire: {lock: l1}", "release: {lock: l1}"},
		Fix: Fix{"a wider margin", "set bound=500000",
			"The same faults and requests, but clients allow for 50% of drift. A clock that is slow enough defeats any margin; only fencing tokens protect the data then."},

		stages: []stage{
			{"one holder", func(r *run.Result) bool { return len(showing(r, "section", "l")) > 0 }},
			{"requests from both clients", bothClientsAsk},
		},
		goal:    "two holders at once",
		explain: whyOneHolder,
		objection: func(r *run.Result) string {
			if has(r, "fire_timer") {
				return "A timer that fires early can end a lease too. Remove that move, and do it with a clock."
			}
			if has(r, "pause") {
				return "A pause can outlast a lease too. Remove it, and do it with a clock."
			}
			if !driftsBefore(r, violation(r, property).At, boundPPM) {
				return "No clock is more than 5% fast or slow before that. Do it with a clock."
			}
			return ""
		},
	}
}

func figure8() *Challenge {
	return &Challenge{
		Name:  "figure-8",
		Title: "Overwrite an entry that a majority has stored",
		Task:  "These Raft leaders commit any entry that a majority has, even one of an older term (Figure 8 of the paper). Get a committed entry overwritten.",
		Hints: []string{
			"Voters prefer the log whose last term is higher. So n3 needs an entry of term 2 that no other server has.",
			`Send n1 a put, and press "next change" until n1 has it as entry 2, on disk. Drop both messages that carry it, and crash n1.`,
			`Press "next change" until n3 leads and has its own entry 2 on disk. Drop both messages that carry it, crash n3, and restart n1.`,
			`Press "next change" until n1 leads again and has committed entry 2. Drop its messages in flight, crash n1, and restart n3.`,
		},
		Start:    quiet("figure-8", 1),
		Property: "raft.state-machine-safety",
		Requests: []string{"put: {key: x, value: red}", "get: {key: x}"},
		Fix: Fix{"Raft's commit rule", "against figure-8-own-term",
			"The same faults and requests at the same times. These leaders commit an old entry only with one of their own term; until then it may be overwritten."},

		stages: []stage{
			{"a second leader", func(r *run.Result) bool { return len(showing(r, "raft.role", "leader")) > 1 }},
			{"a commit of an older term's entry", violates("raft.commits-own-term")},
		},
		goal:   "the overwriting of a committed entry",
		sooner: overwritten,
	}
}
