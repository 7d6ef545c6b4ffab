package challenge

import (
	"slices"

	"distsim/cmd/simctl/whatif"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/run"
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
			"Select n1 and c1, and split them off. Play until n2 is a primary too.",
			"Select only c2, and send a put. Play until it is acknowledged.",
			"Heal the network. n2 steps down and copies the store of n1.",
		},
		Start:    quiet("split-brain", 1, "nodes=3", "clients=2", "ops=2"),
		Property: "acknowledged-writes-kept",
		Requests: []string{"put: {key: x, value: red}", "put: {key: x, value: blue}", "get: {key: x}"},
		Fix: Fix{"Raft", "against split-brain-quorum",
			"Raft gets the same faults and requests at the same times. It acknowledges a write only when a majority has it."},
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
			"To cure it, the timers must differ. Play two more terms, select n2 and n3, and make their clocks run at 0.5×.",
		},
		Start:    start,
		Property: faults.ProgressProperty,
		Fix: Fix{"random timeouts", "against livelock-randomized",
			"The same faults at the same times, with election timeouts drawn from 150 to 300 ms. Undo your cure, if any, to compare with the livelock."},

		objection: func(r *run.Result) string {
			if r.Liveness.Lasso == nil {
				return "No leader is elected in time, but the checker cannot prove that none ever will be. Try it with fewer moves."
			}
			return faultLeft(r)
		},
		cure: "Livelock: all servers run, and no leader is elected. Now cure it, with a move at least two terms later.",
	}
}

// termAt is the highest term of any server at an instant.
func termAt(r *run.Result, at sim.Time) (term int64) {
	for _, record := range r.Trace.Records() {
		for _, f := range record.Fields {
			if record.At <= at && f.Name == "raft.term" {
				term = max(term, f.Int)
			}
		}
	}
	return term
}

// faultLeft objects to nodes that stay down, paused or partitioned until the simulator heals them.
func faultLeft(r *run.Result) string {
	for _, e := range r.Plan.Faults {
		if e.For == 0 && e.Fault.Kind() != "clock_drift" && e.Fault.Kind() != "clock_step" {
			return "It counts only with all servers running and connected: restart, resume or heal."
		}
	}
	return ""
}

func blockedCommit() *Challenge {
	return &Challenge{
		Name:  "blocked-commit",
		Title: "Block two-phase commit",
		Task:  "n1 coordinates transfers between accounts on n2 and n3. Keep a participant in doubt, with its account locked, for more than 2 seconds.",
		Hints: []string{
			"A participant that has voted yes may neither commit nor abort on its own.",
			`Send a transfer. Press "next change" until a participant has voted yes.`,
			"Crash n1 before it sends its decision, and leave it down.",
		},
		Start:    quiet("twopc-blocking", 1, "participants=2", "accounts=2", "clients=1", "ops=1", "down=1s", "bound=2s"),
		Property: "in-doubt-bounded",
		Requests: []string{"transfer: {a1: -30, a2: 30}", "audit: [a1, a2]"},
		Fix: Fix{"three coordinators", "against twopc-raft n2=n4 n3=n5",
			"The same faults and requests at the same times. n1 to n3 share decisions by Raft, and the participants are n4 and n5. In a split, the two new servers stay with the nodes that you did not select."},
	}
}

func twoHolders() *Challenge {
	return &Challenge{
		Name:  "two-holders",
		Title: "Get two holders of one lock",
		Task:  "A holder trusts its 1-second lease by its own clock, and allows for 5% of drift. Use clock skew to get c1 and c2 into the critical section together.",
		Hints: []string{
			"The servers end a lease by their clock, the holder by its own. Which must be slower?",
			"Select c1, make its clock run at 0.5×, and send an acquire. Play until the grant has reached c1.",
			"Split c1 off, so that it cannot renew its lease.",
			"Without moving the cursor, select only c2 and send an acquire.",
		},
		Start:    quiet("lock-skew", 1, "clients=2", "ops=1", "ttl=1s"),
		Property: "lock.one-holder",
		Requests: []string{"acquire: {lock: l1}", "release: {lock: l1}"},
		Fix: Fix{"a wider margin", "set bound=500000",
			"The same faults and requests, but clients allow for 50% of drift. A clock that is slow enough defeats any margin; only fencing tokens protect the data then."},

		objection: func(r *run.Result) string {
			if slices.ContainsFunc(r.Plan.Faults, func(e faults.Entry) bool { return e.Fault.Kind() == "pause" }) {
				return "A pause can outlast a lease too. Remove it, and do it with a clock."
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
			"While n1 leads, split it off and at once send a put. Only n1 stores it, as entry 2.",
			`Press "next change" until n3 is the leader. At once, split off only n3: that replaces the first split.`,
			`Press "next change" until n1 leads again and has committed entry 2. At once, split off only n1.`,
		},
		Start:    quiet("figure-8", 1),
		Property: "raft.state-machine-safety",
		Requests: []string{"put: {key: x, value: red}", "get: {key: x}"},
		Fix: Fix{"Raft's commit rule", "against figure-8-own-term",
			"The same faults and requests at the same times. These leaders commit an old entry only with one of their own term; until then it may be overwritten."},
	}
}
