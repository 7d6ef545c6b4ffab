package lock

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/lock"
	"distsim/nodes/lock/resource"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// lockScenario is the lock service under everything that it promises to survive, clocks
// within their bound included.
func lockScenario() *engine.Scenario {
	return &engine.Scenario{
		Name:     "lock",
		Shows:    "leases on a Raft group: one holder at a time",
		Problems: []string{"single-writer", "split-brain"},
		Twin:     "lock-naive-put",
		Params: append(kit.Drawing(lockParams("80"), lockDraws()),
			engine.Param{Name: "late", Kind: engine.Bool, Default: "false", Draw: []string{"false", "true"}, Help: "in a third of the runs, a holder is partitioned while its write is in flight, and the write arrives after the lease has expired"}),
		Validate: leaseFits,
		Script:   leaseTrials,
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{
				Model: lockModel(v),
				Properties: []engine.Declared{
					{Property: oneHolder, Promise: engine.Holds},
					{Property: noStaleWrite, Promise: engine.Holds},
					{Property: kit.Linearizable, Promise: engine.Holds},
				},
				Chaos: 6 * time.Second,
				Quiet: 30 * time.Second,
				Live:  lockLive(v),

				Outages: lockOutages(v),
			}
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Build:  func(b *engine.Build) { buildLocks(b, lockConfig(b.Values), resource.Config{ChecksTokens: true}) },
		Weaker: func(engine.Values) []engine.Weakening {
			return []engine.Weakening{
				{Name: uncheckedTokens, Shows: tokensUnchecked,
					Build: func(b *engine.Build) { buildLocks(b, lockConfig(b.Values), resource.Config{}) }},
				{Name: "no-drift-margin", Shows: "clients trust their leases without allowing for clock drift", Build: func(b *engine.Build) {
					cfg := lockConfig(b.Values)
					cfg.Drift = 1
					buildLocks(b, cfg, resource.Config{ChecksTokens: true})
				}},
			}
		},
		Operations: ops.Locks(),
	}
}

// lockDraws is what hunts draw of a lock service.
func lockDraws() kit.Draws {
	return kit.Draws{"clients": kit.Counts(2, 3, 4, 4, 6), "locks": kit.Counts(1, 2, 2, 4), "ttl": {"500ms", "1s", "1s", "2s"}, "snapshots": kit.Counts(0, 0, 5)}
}

// The weakening of the resource.
const (
	uncheckedTokens = "unchecked-tokens"
	tokensUnchecked = "the resource accepts writes with old fencing tokens"
)

func buildLocks(b *engine.Build, cfg lock.Config, beside resource.Config) {
	l := &lockWorld{cfg: cfg, client: lockClient(), resource: &beside, lasting: true}
	l.build(b)
	probeGiveUps(b)
}

// lockClient is the workload of most lock scenarios: many short sections.
func lockClient() lock.Client {
	return lock.Client{
		Mix:   lock.Mix{Acquire: 6, Try: 2, Watch: 1, Inspect: 1},
		Wait:  sim.Uniform(50*time.Millisecond, 2*time.Second),
		Think: sim.Uniform(0, 60*time.Millisecond),
	}
}

// lockPause is a resource that does not check tokens.
func lockPause() *engine.Scenario {
	s := pausedHolder("lock-pause", "a paused holder writes after lease expiry", false)
	s.Twin = "lock-fencing"
	return s
}

// lockFencing is the same with one that does.
func lockFencing() *engine.Scenario {
	s := pausedHolder("lock-fencing", "fencing tokens: the late write is rejected", true)
	s.Params = kit.Drawing(s.Params, lockDraws())
	s.Twin = "lock-pause"
	return s
}

// pausedHolder is a holder that does not see its lease end.
func pausedHolder(name, shows string, fenced bool) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"single-writer", "split-brain"},
		Params: append(lockParams("120"),
			engine.Param{Name: "pauses", Default: "3", Min: 1, Max: 20, Help: "number of times that a holder is paused"}),
		Validate: leaseFits,
		Declare: func(v engine.Values) engine.Declaration {
			d := engine.Declaration{
				Model:      pauseModel(v),
				Properties: []engine.Declared{{Property: noStaleWrite, Promise: engine.Holds}, {Property: kit.Linearizable, Promise: engine.Holds}},
				Least:      kit.Seconds(3),
				Chaos:      kit.Seconds(60),
				Quiet:      kit.Seconds(30),
				Live:       lockLive(v),
			}
			if !fenced {
				d.Properties = []engine.Declared{
					{Property: noStaleWrite, Promise: engine.SometimesFails},
					{Property: oneHolder, Promise: engine.SometimesFails},
					{Property: kit.Linearizable, Promise: engine.Holds},
				}
			}
			return d
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script: pausesOfHolders,
		Build:  func(b *engine.Build) { buildPaused(b, fenced, fenced) },
		Weaker: func(engine.Values) []engine.Weakening {
			if !fenced {
				return nil
			}
			return []engine.Weakening{{Name: uncheckedTokens, Shows: tokensUnchecked, Build: func(b *engine.Build) { buildPaused(b, false, true) }}}
		},
		Operations: ops.Locks(),
	}
}

func buildPaused(b *engine.Build, checksTokens, zombies bool) {
	l := &lockWorld{cfg: lockConfig(b.Values), client: lockClient(), resource: &resource.Config{ChecksTokens: checksTokens}, zombies: zombies}
	l.build(b)
}

// pauseModel is what the lock service must survive, with pauses of clients.
func pauseModel(v engine.Values) faults.Model {
	m := lockModel(v)
	m.ClientKinds = append(m.ClientKinds, "pause")
	m.Most = max(m.Most, 4*v.Duration("ttl"))
	return m
}

// pausesOfHolders pauses whoever is in a critical section, each time for longer than the
// lease.
func pausesOfHolders(v engine.Values, seed uint64) []faults.Entry {
	var plan []faults.Entry
	at := time.Second
	for k := range v.Int("pauses") {
		at += kit.DrawnTime(seed, "holder pauses", k+1, 0, time.Second)
		lasts := kit.DrawnTime(seed, "for", k+1, v.Duration("ttl"), 2*v.Duration("ttl"))
		plan = append(plan, faults.Entry{Fault: faults.Pause{Target: faults.Aim(faults.Holder)}, At: sim.Time(at), For: lasts})
		at += lasts
	}
	return plan
}
