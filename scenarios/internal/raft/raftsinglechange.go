package raft

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// Of an even number of voters, one may leave in two ways that have majorities without a common server: of
// n1 to n4, n1 and n4 decide when n2 has left, and n2 and n3 when n1 has. So a new leader must not change
// the members before it has committed an entry of its own term, which ends the changes that it does not
// know of (Ongaro on raft-dev, 2015). Here leaders fail in the middle of changes.

// raftSingleChange lets servers leave and join again, one by one.
func raftSingleChange() *engine.Scenario {
	s := raftFamily("raft-single-change", "single-server changes while leaders fail", nil)
	s.Problems = []string{"split-brain"}
	s.Params = kit.KVParams("4", 3)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Chaos, d.Model.MaxDown = 8*time.Second, changesFail
		d.Least = d.Chaos
		return d
	}
	s.Script = failInChanges
	optionalScript(s, "leaders are isolated as they start a change")
	features{
		fixed:    map[string]string{"changes": "single"},
		defaults: map[string]string{"prevote": "true", "checkquorum": "true", "every": "30ms"},
		draws:    kit.Draws{"nodes": kit.Counts(3, 4, 4, 4, 4, 5, 6), "clients": kit.Counts(1, 3, 3, 6), "keys": kit.Counts(1, 4), "every": {"10ms", "30ms", "30ms", "200ms"}},
	}.addTo(s)
	return s
}

// changesFail is in how many changes a leader fails.
const changesFail = 4

// failInChanges cuts leaders off when they are about to ask for a change. One of those who elect the next
// leader crashes before it has saved an entry of that, and wakes up in either half of the servers.
func failInChanges(v engine.Values, seed uint64) (plan []faults.Entry) {
	at := 300 * time.Millisecond
	for k := 1; k <= changesFail; k++ {
		draw := func(what string, least, most time.Duration) time.Duration {
			return kit.DrawnTime(seed, what, k, least, most)
		}
		at += draw("at", 0, 200*time.Millisecond)
		alone, apart := draw("alone", 400*time.Millisecond, 700*time.Millisecond), draw("apart", 600*time.Millisecond, time.Second)
		plan = append(plan,
			faults.Entry{Fault: faults.Isolate{Target: faults.Aim(faults.Leader)}, At: sim.Time(at), For: alone,
				Moment: faults.Moment{Of: sim.Timeout, Name: "kv.reshapeDue"}},
			faults.Entry{Fault: faults.Crash{Target: faults.Aim(faults.Follower)}, At: sim.Time(at + 100*time.Millisecond),
				For: draw("down", 300*time.Millisecond, 600*time.Millisecond), Moment: faults.Moment{Of: sim.Syncing, Name: "raft/raft.AppendReply"}},
			faults.Entry{Fault: faults.Partition{Groups: drawnHalves(seed, k, kit.Servers(1, v.Int("nodes")))}, At: sim.Time(at + alone), For: apart})
		at += alone + apart
	}
	return plan
}

// drawnHalves splits servers in two; k counts how often.
func drawnHalves(seed uint64, k int, all []sim.NodeID) [][]sim.NodeID {
	var half []sim.NodeID
	for i := range len(all) / 2 {
		id := sim.Identity{Subject: sim.OfPlanner, Name: "half", K: uint64(k)<<16 + uint64(i)}
		drawn := int(sim.Draw(seed, id) % uint64(len(all)))
		half, all = append(half, all[drawn]), slices.Delete(all, drawn, drawn+1)
	}
	slices.Sort(half)
	return [][]sim.NodeID{half, all}
}
