package commit

import (
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/threepc"
	"distsim/nodes/twopc/bank"
	"distsim/nodes/twopc/invariant"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Three-phase commit buys that nobody is ever blocked with an assumption about time:
// whoever is silent for longer than two messages take is dead. The pair of scenarios
// shows what that is worth, with it and without it. A dead coordinator is not replaced:
// its clients are told nothing any more, and stop.

// threepcScenario is three-phase commit in the world that it needs.
func threepcScenario() *engine.Scenario {
	return &engine.Scenario{
		Name:     "3pc",
		Shows:    "crashes and bounded delays: 3PC never blocks",
		Problems: []string{"blocking", "data-inconsistency", "split-brain"},
		Twin:     "3pc-partition",
		Params: kit.Drawing(threepcParams(),
			kit.Draws{"participants": kit.Counts(2, 3, 3, 4, 5), "clients": kit.Counts(1, 2, 4, 4), "accounts": kit.Counts(2, 6, 6, 12), "audits": kit.Counts(1, 2, 5)}),
		Validate: twoParticipants,
		Declare: func(v engine.Values) engine.Declaration {
			servers := 1 + v.Int("participants")
			return engine.Declaration{
				Model: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: servers, Servers: servers},
				Properties: []engine.Declared{
					{Property: kit.InDoubt, Promise: engine.Holds},
					{Property: kit.Serializable, Promise: engine.Holds},
					{Property: kit.Conserved, Promise: engine.Holds},
				},
				Least: diesUntil + 2*threepcDoubt(v),
				Chaos: 30 * time.Second,
				Quiet: 10 * time.Second,
			}
		},
		Config:         func(engine.Values) sim.Config { return sim.Config{Net: inTime()} },
		Script:         deaths,
		Build:          func(b *engine.Build) { addThreepc(b, sim.Uniform(0, 40*time.Millisecond)) },
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

// threepcPartition is the same bank with one partition.
func threepcPartition() *engine.Scenario {
	return &engine.Scenario{
		Name:     "3pc-partition",
		Shows:    "a partition: one side commits, one aborts",
		Problems: []string{"data-inconsistency", "split-brain"},
		Twin:     "3pc",
		Params: append(threepcParams(),
			engine.Param{Name: "partition", Kind: engine.Duration, Default: "1s", Min: int64(100 * time.Millisecond), Max: int64(10 * time.Second), Help: "how long the partition lasts"}),
		Validate: twoParticipants,
		Declare: func(v engine.Values) engine.Declaration {
			seen := engine.SometimesFails
			if v.Int("ops") < 10*v.Int("participants") { // the vote that the cut waits for may never come
				seen = engine.Open
			}
			return engine.Declaration{
				Model: faults.Model{Kinds: []faults.Kind{"partition", "isolate"}, Most: 10 * time.Second},
				Properties: []engine.Declared{
					{Property: "threepc.agreement", Promise: seen},
					{Property: kit.Serializable, Promise: seen},
					{Property: kit.Conserved, Promise: seen},
				},
				Least: diesUntil + v.Duration("partition") + 2*threepcDoubt(v),
				Chaos: 30 * time.Second,
				Quiet: 10 * time.Second,
			}
		},
		Config:         func(engine.Values) sim.Config { return sim.Config{Net: inTime()} },
		Script:         cutBetweenPhases,
		Build:          func(b *engine.Build) { addThreepc(b, sim.Uniform(0, 40*time.Millisecond)) },
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

// inTime delivers every message, below threepc.Config.Bound, which is 10 ms.
func inTime() sim.NetConfig {
	return sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 9*time.Millisecond)}
}

func threepcParams() (params []engine.Param) {
	for _, p := range bankParams("80") {
		if p.Name != "width" { // transfers are between two
			params = append(params, p)
		}
	}
	return params
}

// twoParticipants makes sure that there is somebody to agree with.
func twoParticipants(v engine.Values) error {
	if v.Int("participants") < 2 {
		return fmt.Errorf("participants=%d: a transfer needs two participants; want 2 or more", v.Int("participants"))
	}
	return nil
}

func threepcConfig(v engine.Values) threepc.Config {
	return threepc.Config{Accounts: v.Int("accounts"), Initial: kit.InitialBalance}
}

func threepcDoubt(v engine.Values) time.Duration {
	return threepcConfig(v).InDoubt(v.Int("participants"))
}

func addThreepc(b *engine.Build, think sim.Dist) {
	v, cfg := b.Values, threepcConfig(b.Values)
	threepc.Add(b.World, cfg, v.Int("participants"))
	b.World.AddInvariant(threepc.Invariants()...)
	n, total, audits := v.Int("clients"), v.Int("ops"), v.Int("audits")
	for i := range n {
		b.World.AddClient(threepc.Client{
			Config: cfg, Ops: (total + n - 1 - i) / n, Think: think,
			Mix: threepc.Mix{Transfer: 10 - audits, Audit: audits},
			Workload: kit.Listed(b.Workload, func(c faults.Call) threepc.Planned {
				return threepc.Planned{ID: c.ID, Op: c.Input.(ops.Transaction), At: time.Duration(c.At)}
			}),
		}.Node)
	}
	allDecide(b)
	watch := &invariant.InDoubt{CrashStop: true}
	measureBank(b, watch, threepc.Work, threepcDoubt(v))
	measureOrphans(b, watch)
}

// orphaned is for how long participants were in doubt without a coordinator: from its
// death, or their own yes if that was later, to their decision.
const orphaned = "in doubt without coordinator"

func measureOrphans(b *engine.Build, watch *invariant.InDoubt) {
	spells, died := b.Samples(orphaned), sim.Never
	b.World.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
		if died == sim.Never && !w.Up(sim.Server(1)) {
			died = w.Now()
		}
	}))
	ended := watch.Ended
	watch.Ended = func(at sim.NodeID, tx bank.Tx, lasted time.Duration) {
		ended(at, tx, lasted)
		if now := b.World.Now(); died < now {
			spells.Add(min(lasted, time.Duration(now-died)))
		}
	}
}

// diesUntil is until when machines die: the clients are busy.
const diesUntil = 1500 * time.Millisecond

// deaths crashes some machines, for good: a machine that the end of chaos starts again
// stays passive. All of them may die. Half of the plans are successions: the coordinator
// dies between two of its messages, and then one backup after another. The others are
// deaths at any time.
func deaths(v engine.Values, seed uint64) []faults.Entry {
	d, servers := kit.Script{Seed: seed, What: "death"}, 1+v.Int("participants")
	n := 1 + d.Below("how many", 0, servers)
	if d.Below("succession", 0, 2) == 1 {
		return succession(d, n, servers)
	}
	return scattered(d, n, servers)
}

// scattered kills so many machines at any time.
func scattered(d kit.Script, n, all int) (plan []faults.Entry) {
	alive := kit.Servers(1, all)
	for k := 1; k <= n; k++ {
		i := d.Below("who", k, len(alive))
		at := kit.DrawnTime(d.Seed, "death at", k, 0, diesUntil)
		plan = append(plan, faults.Entry{Fault: faults.Crash{Target: faults.On(alive[i])}, At: sim.Time(at)})
		alive = slices.Delete(alive, i, i+1)
	}
	return plan
}

// succession strikes so many machines in order of their names, each in the step of a
// message that makes a coordinator, or a backup, say something to several: before one of
// these sends.
func succession(d kit.Script, n, servers int) (plan []faults.Entry) {
	other := func(k int) sim.NodeID { // one that has not died before the k-th
		return sim.Server(min(k+1+d.Below("voter", k, max(1, servers-k)), servers))
	}
	for k := 1; k <= min(n, servers-1); k++ {
		on := sim.Identity{Subject: sim.OfMessage, Node: other(k), Peer: sim.Server(k), Name: "threepc.Vote", K: 1}
		if k == 1 {
			on.K += uint64(d.Below("vote", k, 12))
		} else {
			on.Name = []string{"threepc.StateReply", "threepc.Ack", "threepc.Elect"}[d.Below("answer", k, 3)]
		}
		plan = append(plan, faults.Entry{Fault: faults.CrashAt(on.Peer, 1+d.Below("effect", k, 3)), After: on})
	}
	return plan
}

// cutBetweenPhases divides the servers just as the coordinator hears a vote. If it was a
// transaction's last, then those on its side will know that all have voted yes, and the
// others will not.
func cutBetweenPhases(v engine.Values, seed uint64) []faults.Entry {
	d := kit.Script{Seed: seed, What: "cut"}
	n := v.Int("participants")
	voter := sim.Server(2 + d.Below("voter", 0, n))
	near, far := []sim.NodeID{sim.Server(1)}, []sim.NodeID{}
	for i := range n {
		if id := sim.Server(2 + i); d.Below("side", i, 2) == 0 {
			near = append(near, id)
		} else {
			far = append(far, id)
		}
	}
	if len(far) == 0 {
		near, far = near[:len(near)-1], near[len(near)-1:]
	}
	last := sim.Identity{Subject: sim.OfMessage, Node: voter, Peer: sim.Server(1), Name: "threepc.Vote", K: uint64(1 + d.Below("count", 0, 12))}
	return []faults.Entry{{Fault: faults.Partition{Groups: [][]sim.NodeID{near, far}}, After: last, For: v.Duration("partition")}}
}
