package ids

import (
	"strconv"
	"time"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/lock"
	"distsim/nodes/raft/quorum"
	"distsim/nodes/snowflake"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// snowflakeScenario is generators that lease their worker ids, under everything.
func snowflakeScenario() *engine.Scenario {
	return &engine.Scenario{
		Name:     "snowflake",
		Shows:    "leased worker ids: no id is issued twice",
		Problems: []string{"single-writer", "data-inconsistency"},
		Twin:     "snowflake-worker",
		Params: kit.Drawing(append(append(idParams("3", "24", "480", "500"), policyParams()...),
			engine.Param{Name: "workers", Default: "2", Min: 1, Max: 32, Help: "available worker ids; generators without one stand by"},
			engine.Param{Name: "ttl", Kind: engine.Duration, Default: "400ms", Min: int64(200 * time.Millisecond), Max: int64(time.Minute), Help: "how long a lease lasts without renewal"}),
			kit.Draws{"nodes": kit.Counts(2, 3, 3, 4, 5), "clients": kit.Counts(4, 12, 24), "batch": kit.Counts(1, 500, 500, 5000), "policy": {"wait", "refuse"}, "workers": kit.Counts(1, 2, 2, 3)}),
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{
				Model:      idModel(kit.LockServers + v.Int("nodes")),
				Properties: []engine.Declared{{Property: idsUnique, Promise: engine.Holds}, {Property: idsIncreasing, Promise: engine.Holds}},
				Least:      3 * time.Second,
				Chaos:      6 * time.Second,
				Quiet:      30 * time.Second,
				Live:       leasedLive(v),
			}
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Script: workersChangeHands,
		Build:  func(b *engine.Build) { buildLeased(b, idLease(b.Values)) },
		Weaker: func(engine.Values) []engine.Weakening {
			return kit.SmallerQuorum(kit.LockServers, func(b *engine.Build, rule quorum.Rule) {
				lease := idLease(b.Values)
				lease.Service.Raft.Quorum = rule
				buildLeased(b, lease)
			})
		},
		// A generator whose clock stands still may go on after its successor, in its own range of time.
		Judge:      judgeIDs(service.UniqueIDs),
		Tolerates:  []string{kit.ClockRates},
		Operations: ops.IDs(),
	}
}

func buildLeased(b *engine.Build, lease snowflake.Lease) {
	cfg := idConfig(b.Values)
	for range kit.LockServers {
		b.World.AddServer(lease.Service.Server)
	}
	for range b.Values.Int("nodes") {
		b.World.AddServer(cfg.Leased(lease))
	}
	b.World.AddInvariant(append(cfg.LeasedInvariants(), disjointRanges())...)
	b.World.AddInvariant(append(lease.Service.KeepsSessions(), kit.CatchUp("raft"))...)
	addIDClients(b, snowflake.Client{Think: idThink(), Skip: kit.LockServers, Timeout: cfg.Patience + time.Second, Deadline: 2 * time.Second})
}

// wrongBy is how far the clocks of all generators together are off in the script; the fault
// model has room for a little more.
const wrongBy = 1800 * time.Millisecond

// workersChangeHands takes worker ids away from generators, three times: one is down, or
// paused, or cut off from the service, for longer than its lease lasts, and another one
// gets its worker id, with another clock.
func workersChangeHands(v engine.Values, seed uint64) []faults.Entry {
	const chaos = 6 * time.Second
	var plan []faults.Entry
	most := wrongBy / time.Duration(v.Int("nodes"))
	for i := range v.Int("nodes") {
		if by := kit.DrawnTime(seed, "wrong by", i+1, 0, 2*most) - most; by != 0 {
			plan = append(plan, faults.Entry{Fault: faults.ClockOffset{Target: faults.On(sim.Server(kit.LockServers + i + 1)), By: by}})
		}
	}
	for k := 1; k <= 3; k++ {
		at := kit.DrawnTime(seed, "a generator is away", k, time.Second, 4*time.Second)
		target := faults.On(sim.Server(kit.LockServers + 1 + int(at/100_000)%v.Int("nodes")))
		away := []faults.Fault{faults.Crash{Target: target}, faults.Pause{Target: target}, faults.Isolate{Target: target}}
		plan = append(plan, faults.Entry{Fault: away[kit.DrawnBelow(seed, "how "+strconv.Itoa(k), len(away))], At: sim.Time(at),
			For: kit.DrawnTime(seed, "for", k, v.Duration("ttl"), 2*v.Duration("ttl")+time.Second)})
	}
	n := kit.LockServers + v.Int("nodes")
	return drawnBeside(plan, idModel(n), n, seed, chaos)
}

func idLease(v engine.Values) snowflake.Lease {
	return snowflake.Lease{Service: lock.Config{Servers: kit.LockServers, TTL: v.Duration("ttl")}, Workers: v.Int("workers")}
}

// leasedLive promises that a fresh client gets an id while one generator and a majority of
// the service are well.
//
// The bound: the service has a leader within 270 s, as for a store (kvLive, with three
// servers); sessions of those that are gone then end within a lease, and the generator has
// a worker id; its mark and its clock take what idLive says. A client goes round all
// generators in turn; 1 % of all messages are lost.
func leasedLive(v engine.Values) *engine.Liveness {
	cfg := idConfig(v)
	timeout := cfg.Patience + time.Second
	return &engine.Liveness{
		Core:  []faults.Group{{Members: kit.Servers(1, kit.LockServers), Well: kit.LockServers/2 + 1}, {Members: kit.Servers(kit.LockServers+1, v.Int("nodes")), Well: 1}},
		Bound: kit.Seconds(300) + 2*v.Duration("ttl") + kit.Seconds(16) + 10*time.Duration(v.Int("nodes"))*timeout,
		Why:   "elections as for Raft; two leases; 16 s for the clock; ten rounds of attempts, each lost with probability 0.02; false alarm below 1e-9",
		Probe: func(b *engine.Build, patience time.Duration) sim.NodeID {
			return b.World.AddClient(snowflake.Client{Ops: 1, Skip: kit.LockServers, Timeout: timeout, Deadline: patience}.Node)
		},
	}
}
