package main

import (
	"encoding/json"
	"os"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["coordinator"] = coordinator
	roles["participant"] = participant
	roles["teller"] = func([]string) { pace(transact) }
	roles["audit-decisions"] = auditDecisions
}

// coordinator HOST… runs two-phase commit. It saves only commits, and presumes that any other transaction has aborted.
func coordinator(hosts []string) {
	committed := map[string]bool{}
	load(&committed)
	outcome := func(id string) string {
		if committed[id] {
			return string(ops.Committed)
		}
		return string(ops.Aborted)
	}
	listen(func(r []string) []string {
		id := r[1]
		if r[0] == "outcome" {
			return []string{outcome(id)}
		}
		if prepared(hosts, id) {
			committed[id] = true
			save(committed)
			note("aborts-alone", ops.Committed, id)
		}
		for _, host := range hosts {
			go call(host, "decide", id, outcome(id)) // a participant that misses it asks
		}
		return []string{outcome(id)}
	})
}

func prepared(hosts []string, id string) bool {
	for _, host := range hosts {
		if _, err := call(host, "prepare", id); err != nil {
			return false
		}
	}
	return true
}

// participant saves its vote, and asks the coordinator if no decision follows.
func participant([]string) {
	resolve := func(id string) {
		time.Sleep(time.Second)
		reply, err := call("coordinator", "outcome", id)
		if err != nil && has("aborts-alone") {
			reply = []string{string(ops.Aborted)}
		} else if err != nil {
			reply = retry("coordinator", "outcome", id)
		}
		retry("localhost", "decide", id, reply[0])
	}
	state := map[string]ops.Decision{}
	load(&state)
	for id, decision := range state {
		markDecision(id, decision)
		if decision == ops.Undecided && !has("no-recovery") {
			go resolve(id)
		}
	}
	listen(func(r []string) []string {
		switch {
		case r[0] == "list":
			text, err := json.Marshal(state)
			check(err)
			return []string{string(text)}
		case r[0] == "prepare" && state[r[1]] == "":
			state[r[1]] = ops.Undecided
			save(state)
			go resolve(r[1])
		case r[0] == "decide" && state[r[1]] == ops.Undecided:
			state[r[1]] = ops.Decision(r[2])
			save(state)
			markDecision(r[1], state[r[1]])
		}
		return nil
	})
}

// markDecision tells the laws what a participant has recovered or decided.
func markDecision(id string, decision ops.Decision) {
	self, err := os.Hostname()
	check(err)
	work := id + " at " + self
	if decision == ops.Undecided {
		markAbandoned("no-recovery", work)
		return
	}
	markFinished("no-recovery", work)
	note("aborts-alone", decision, id)
}

func transact() {
	id := guest.Unique()
	_, _ = guest.Do(ops.Atomic{ID: id}, func() (ops.Decision, error) {
		reply, err := call("coordinator", "run", id)
		if err != nil {
			return ops.Undecided, err
		}
		return ops.Decision(reply[0]), nil
	})
}

// auditDecisions HOST… reads the state of each participant.
func auditDecisions(hosts []string) {
	for _, host := range hosts {
		_, _ = guest.Do(ops.Decisions{At: host}, func() (state map[string]ops.Decision, err error) {
			reply, err := call(host, "list")
			if err == nil {
				err = json.Unmarshal([]byte(reply[0]), &state)
			}
			return state, err
		})
	}
}
