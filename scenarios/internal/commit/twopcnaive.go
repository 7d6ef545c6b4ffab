package commit

import (
	"errors"
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/twopc"
	"distsim/nodes/twopc/naive"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// The naive twins of two-phase commit forget one thing each. Every client has accounts
// of its own, so that nothing but the fault stands in anybody's way, and what it does is
// certain; when all is over an auditor looks at all accounts.

// twopcNaiveDecision does not save the decision.
func twopcNaiveDecision() *engine.Scenario {
	s := naiveTwin("twopc-naive-decision", "the coordinator commits before persisting", "data-inconsistency", enoughToBeHit)
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareForgotten(engine.Declared{Property: "twopc.saved-before-said", Promise: engine.AlwaysFails})
	}
	s.Script = crashInMidBroadcast
	s.Build = func(b *engine.Build) {
		cfg := naiveConfig(b.Values)
		addNaive(b, func() sim.Node { return naive.Decision(cfg) }, cfg.Participant)
		b.World.AddInvariant(cfg.Invariants()...)
		addAuditor(b)
	}
	return s
}

// twopcNaivePrepare does not save the promise.
func twopcNaivePrepare() *engine.Scenario {
	s := naiveTwin("twopc-naive-prepare", "a participant forgets its yes vote in a crash", "data-inconsistency", enoughToCount)
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareForgotten(engine.Declared{Property: "twopc.saved-before-said", Promise: engine.AlwaysFails}, engine.Declared{Property: "twopc.all-voted-yes", Promise: engine.AlwaysFails})
	}
	s.Script = crashAfterVote
	s.Build = func(b *engine.Build) {
		cfg := naiveConfig(b.Values)
		addNaive(b, cfg.Coordinator, func() sim.Node { return naive.Prepare(cfg) })
		b.World.AddInvariant(naive.PrepareInvariants()...)
		addAuditor(b)
	}
	return s
}

// twopcNaiveTimeout never asks again.
func twopcNaiveTimeout() *engine.Scenario {
	s := naiveTwin("twopc-naive-timeout", "no retries: one lost message blocks everyone", "blocking", enoughToCount)
	s.Twin = "twopc-raft"
	s.Declare = func(v engine.Values) engine.Declaration {
		return engine.Declaration{
			Model: faults.Model{Kinds: []faults.Kind{"filter"}, Types: lostTypes[:], Most: time.Minute},
			Properties: []engine.Declared{
				{Property: kit.Progress, Promise: engine.AlwaysFails},
				{Property: kit.Serializable, Promise: engine.Holds},
				{Property: kit.Conserved, Promise: engine.Holds},
			},
			Least: kit.Seconds(1),
			Chaos: 6 * time.Second,
			Quiet: 6 * time.Second,
			Live:  naiveLive(v),
		}
	}
	s.Config = func(engine.Values) sim.Config {
		return sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(naiveLatency)}, Disk: sim.DiskConfig{Sync: sim.Fixed(naiveSync)}}
	}
	s.Script = oneLost
	s.Build = func(b *engine.Build) {
		coordinator, participant := naive.Timeout(naiveConfig(b.Values))
		addNaive(b, coordinator, participant)
		b.World.AddInvariant(naive.TimeoutInvariants()...)
	}
	return s
}

// naiveTwin is what they have in common; each client has so many transfers at least.
func naiveTwin(name, shows, problem string, each int) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{problem},
		Twin:     "twopc",
		Params: []engine.Param{
			{Name: "participants", Default: "3", Min: 2, Max: 5, Help: "servers that store accounts, assigned round-robin"},
			{Name: "clients", Default: "4", Min: 1, Max: 20, Help: "clients, each with its own accounts and one transfer at a time"},
			{Name: "accounts", Default: "12", Min: 2, Max: 100, Help: "bank accounts, each with an initial balance of 100"},
			{Name: "ops", Default: "60", Min: 8, Max: 1000, Help: "transfers in total, spread evenly over the clients"},
		},
		Validate: func(v engine.Values) error { return errors.Join(enoughAccounts(v), enoughTransfers(v, each)) },
		Config: func(engine.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 4*time.Millisecond)}, Disk: kit.Disks()}
		},
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

// The fewest transfers of a client: a script that waits for a message counts to four of
// its kind at most. One that strikes at a time, within 300 ms, needs clients that are
// still busy: a transfer and the pause before it take 50 ms on average, and 25 ms at least.
const (
	enoughToCount = 4
	enoughToBeHit = 10
)

// enoughTransfers makes sure that what the script waits for comes.
func enoughTransfers(v engine.Values, each int) error {
	if need := each * v.Int("clients"); v.Int("ops") < need {
		return fmt.Errorf("ops=%d: each of %d clients needs %d; want %d or more", v.Int("ops"), v.Int("clients"), each, need)
	}
	return nil
}

// naiveLatency and naiveSync are those of the twin without timeouts: no chance, so
// that what stands still can be proved to.
const (
	naiveLatency = time.Millisecond
	naiveSync    = time.Millisecond
)

// declareForgotten is what a crash does to a twin that keeps in memory what it should
// save. What is missing at one participant can be made up for by what is missing of
// another transaction, so that the sum may be right.
func declareForgotten(always ...engine.Declared) engine.Declaration {
	return engine.Declaration{
		Model: faults.Model{Kinds: []faults.Kind{"crash", "filter"}, MaxDown: 1, Types: lostTypes[:], Most: time.Minute},
		Properties: append([]engine.Declared{
			{Property: "twopc.agreement", Promise: engine.AlwaysFails},
			{Property: kit.Serializable, Promise: engine.AlwaysFails},
			{Property: kit.Conserved, Promise: engine.SometimesFails},
		}, always...),
		Least: kit.Seconds(5),
		Chaos: 20 * time.Second,
		Quiet: 30 * time.Second,
	}
}

// naiveConfig is the plain protocol: participants do not ask each other, which would put
// right some of what the coordinator gets wrong.
func naiveConfig(v engine.Values) twopc.Config {
	cfg := bankConfig(v, twopc.Alone)
	cfg.AskPeers = false
	return cfg
}

// addNaive adds a cluster and its clients.
func addNaive(b *engine.Build, coordinator, participant func() sim.Node) {
	b.World.AddServer(coordinator)
	for range b.Values.Int("participants") {
		b.World.AddServer(participant)
	}
	n, total := b.Values.Int("clients"), b.Values.Int("ops")
	for i := range n {
		c := twopc.Client{Config: naiveConfig(b.Values), Own: true, Most: 3, Think: sim.Uniform(20*time.Millisecond, 60*time.Millisecond)}
		c.Ops, c.Workload = (total+n-1-i)/n, kit.ListOf[ops.Transaction](b.Workload)
		b.World.AddClient(c.Node)
	}
	kit.AsksInAll(b, total)
	transactionsEnd(b, twopc.Alone)
}

// addAuditor adds a client that looks at all accounts when all is over.
func addAuditor(b *engine.Build) {
	audit := twopc.Audit(b.Values.Int("accounts"))
	c := twopc.Client{Config: naiveConfig(b.Values), Listed: []ops.Transaction{audit, audit}, Think: sim.Fixed(4 * time.Second)}
	c.Workload = kit.ListOf[ops.Transaction](b.Workload)
	b.World.AddClient(c.Node)
	kit.AsksInAll(b, b.Values.Int("ops")+len(c.Listed))
}

// victim is a participant that the seed picks.
func victim(v engine.Values, seed uint64) sim.NodeID {
	return sim.Server(2 + kit.DrawnBelow(seed, "victim", v.Int("participants")))
}

// crashInMidBroadcast lets one participant not hear of any decision for a while, and
// crashes the coordinator within it.
func crashInMidBroadcast(v engine.Values, seed uint64) []faults.Entry {
	at := sim.Time(kit.DrawnTime(seed, "commits are lost", 1, 100*time.Millisecond, 300*time.Millisecond))
	return []faults.Entry{
		{Fault: faults.Filter{Type: "twopc.Commit", From: []sim.NodeID{sim.Server(1)}, To: []sim.NodeID{victim(v, seed)}},
			At: at, For: 200 * time.Millisecond},
		{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: at + sim.Time(150*time.Millisecond), For: 300 * time.Millisecond},
	}
}

// crashAfterVote crashes a participant as soon as one of its first votes has been heard:
// so early that no account can have run short, and the vote was a yes.
func crashAfterVote(v engine.Values, seed uint64) []faults.Entry {
	who := victim(v, seed)
	return []faults.Entry{{
		Fault: faults.Crash{Target: faults.On(who)},
		After: sim.Identity{Subject: sim.OfMessage, Node: who, Peer: sim.Server(1), Name: "twopc.Vote", K: someOfFirst(seed)},
		For:   300 * time.Millisecond,
	}}
}

// someOfFirst is 2, 3 or 4.
func someOfFirst(seed uint64) uint64 { return 2 + uint64(kit.DrawnBelow(seed, "which", 3)) }

// lostTypes are the messages whose loss leaves somebody in doubt.
var lostTypes = [...]string{"twopc.Prepare", "twopc.Vote", "twopc.Commit"}

// oneLost cuts a link for the message that follows from another: the prepare of a
// transaction that is asked for, the vote on that, or the decision that the vote is part
// of. That comes within two round trips, and as many syncs as there can be in its way:
// one promise and one decision of each client. Others of its kind that are on their way
// meanwhile are lost with it.
func oneLost(v engine.Values, seed uint64) []faults.Entry {
	who, n1 := victim(v, seed), sim.Server(1)
	lost := faults.Filter{Type: lostTypes[kit.DrawnBelow(seed, "type", len(lostTypes))], From: []sim.NodeID{n1}, To: []sim.NodeID{who}}
	after := sim.Identity{Subject: sim.OfMessage, K: someOfFirst(seed)}
	switch lost.Type {
	case "twopc.Prepare":
		after.Node, after.Peer, after.Name = sim.Client(1), n1, "twopc.Begin" // its first finds out in which epoch n1 is
	case "twopc.Vote":
		after.Node, after.Peer, after.Name = n1, who, "twopc.Prepare"
		lost.From, lost.To = lost.To, lost.From
	case "twopc.Commit":
		after.Node, after.Peer, after.Name = who, n1, "twopc.Vote"
	}
	return []faults.Entry{{Fault: lost, After: after, For: 4*naiveLatency + time.Duration(2*v.Int("clients"))*naiveSync}}
}

// naiveLive promises that an audit of all accounts is settled while all servers are well.
// Nothing is left to chance: two round trips and three syncs are 7 ms. A client gives up
// after 4 s, so that in a bank that works nobody is in the way for longer.
func naiveLive(v engine.Values) *engine.Liveness {
	cfg := naiveConfig(v)
	return &engine.Liveness{
		Core:  faults.AnyOf(1 + v.Int("participants")),
		Bound: kit.Seconds(10),
		Why:   "two round trips and three syncs (7 ms) after the work in progress; nothing is random, so there is no false alarm",
		Probe: func(b *engine.Build, patience time.Duration) sim.NodeID {
			return b.World.AddClient(twopc.Client{Config: cfg, Ops: 1, Audits: 10, Deadline: patience}.Node)
		},
	}
}
