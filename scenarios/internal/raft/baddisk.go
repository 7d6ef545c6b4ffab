package raft

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// withBadDisks adds the parameter baddisk. A follower that fails to store a snapshot must get it again,
// but independent faults almost never hit the few milliseconds in which it stores one.
func withBadDisks(s *engine.Scenario) *engine.Scenario {
	s.Params = append(s.Params, engine.Param{Name: "baddisk", Kind: engine.Bool, Default: "false",
		Draw: []string{"false", "false", "false", "false", "false", "false", "false", "true"},
		Help: "instead of random faults, servers return from an outage with a full or failing disk; needs 3 nodes"})
	script := s.Script
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		switch {
		case v.Bool("baddisk") && v.Int("nodes") >= 3:
			return returnWithBadDisks(v, seed)
		case script == nil:
			return nil
		}
		return script(v, seed)
	}
	return s
}

// returnWithBadDisks crashes one server and then another. The disk of each fails when it restarts.
func returnWithBadDisks(v engine.Values, seed uint64) (plan []faults.Entry) {
	at := 300 * time.Millisecond
	for k := 1; k <= 2; k++ {
		draw := func(what string, least, most time.Duration) time.Duration {
			return kit.DrawnTime(seed, what, k, least, most)
		}
		target := faults.On(drawnHalves(seed, k, kit.Servers(1, v.Int("nodes")))[0][0])
		var bad faults.Fault = faults.DiskFull{Storage: faults.Storage{Target: target}}
		if (seed+uint64(k))%2 == 0 {
			bad = faults.SyncFail{PPM: 500_000, Storage: faults.Storage{Target: target}}
		}
		down, failing := draw("down", 200*time.Millisecond, 800*time.Millisecond), draw("failing", 50*time.Millisecond, 600*time.Millisecond)
		plan = append(plan,
			faults.Entry{Fault: faults.Crash{Target: target}, At: sim.Time(at), For: down},
			faults.Entry{Fault: bad, At: sim.Time(at + down + time.Millisecond), For: failing})
		at += down + failing + draw("well", 100*time.Millisecond, 1500*time.Millisecond)
	}
	return plan
}
