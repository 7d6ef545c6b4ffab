package commit

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/nodes/raft/quorum"
	"distsim/nodes/twopc"
	"distsim/nodes/twopc/naive"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// twopcScenario is two-phase commit with everything sensible on, under everything
// its fault model allows.
func twopcScenario() *engine.Scenario {
	return &engine.Scenario{
		Name:     "twopc",
		Shows:    "a bank on 2PC under all tolerated faults",
		Problems: []string{"data-inconsistency", "blocking"},
		Params: kit.Drawing(append(bankParams("80"),
			engine.Param{Name: "decisions", Kind: engine.Choice, Default: "raft", Words: keepings[:], Help: "what stores the decisions: one coordinator, a primary and a backup, or a Raft group of three"},
			engine.Param{Name: "peers", Kind: engine.Bool, Default: "true", Help: "participants in doubt also ask each other (cooperative termination)"},
			engine.Param{Name: "batch", Default: "1", Min: 1, Max: 100, Help: "transactions that are prepared, persisted and acknowledged together"},
			kit.SnapshotsParam("0")),
			kit.Draws{"participants": kit.Counts(1, 2, 3, 3, 4, 5), "clients": kit.Counts(1, 2, 4, 4, 8), "accounts": kit.Counts(2, 4, 6, 6, 12), "audits": kit.Counts(1, 2, 2, 5),
				"width": kit.Counts(2, 3, 3, 5), "decisions": keepings[:], "peers": {"true", "true", "false"}, "batch": kit.Counts(1, 1, 4, 16), "snapshots": kit.Counts(0, 0, 5)}),
		Declare: func(v engine.Values) engine.Declaration {
			cfg := twopcConfig(v)
			return engine.Declaration{
				Model:      bankModel(cfg.Coordinators + v.Int("participants")),
				Properties: []engine.Declared{{Property: kit.Serializable, Promise: engine.Holds}, {Property: kit.Conserved, Promise: engine.Holds}},
				Chaos:      6 * time.Second,
				Quiet:      30 * time.Second,
				Live:       bankLive(v, cfg, wellCoordinators(cfg.Keeping)),
				Marks:      coordinatorMarks(cfg.Keeping),
				Demand:     kit.StruckInTime(v),
				Outages:    bankOutages(cfg),
			}
		},
		Config: func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Build:  func(b *engine.Build) { buildTwopc(b, twopcConfig(b.Values)) },
		Weaker: func(v engine.Values) []engine.Weakening {
			if twopcConfig(v).Keeping == twopc.Alone {
				return []engine.Weakening{{Name: "forgetful-coordinator", Shows: "the coordinator keeps its decisions only in memory", Build: buildForgetful}}
			}
			if twopcConfig(v).Keeping != twopc.OnRaft {
				return nil
			}
			return kit.SmallerQuorum(twopcConfig(v).Coordinators, func(b *engine.Build, rule quorum.Rule) {
				cfg := twopcConfig(b.Values)
				cfg.Raft.Quorum = rule
				buildTwopc(b, cfg)
			})
		},
		Tolerates:      []string{kit.ClockRates},
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

func buildTwopc(b *engine.Build, cfg twopc.Config) { buildWith(b, cfg, cfg.Coordinator) }

func buildForgetful(b *engine.Build) {
	cfg := twopcConfig(b.Values)
	buildWith(b, cfg, func() sim.Node { return naive.Decision(cfg) })
}

func buildWith(b *engine.Build, cfg twopc.Config, coordinator func() sim.Node) {
	addBank(b, coordinator, twopc.Client{Config: cfg, Think: sim.Uniform(0, 40*time.Millisecond)}, 0)
	probeGiveUps(b)
}

// keepings names the ways to keep decisions, as twopc.Keeping counts them.
var keepings = [...]string{"alone", "backup", "raft"}

func twopcConfig(v engine.Values) twopc.Config {
	keeping := twopc.Keeping(slices.Index(keepings[:], v.Choice("decisions")))
	cfg := bankConfig(v, keeping)
	cfg.AskPeers, cfg.Batch = v.Bool("peers"), v.Int("batch")
	cfg.Raft.SnapshotEvery = v.Int("snapshots")
	return cfg
}

// wellCoordinators is how many coordinators progress needs: of a pair both, as the one
// that is well may be the one that has not joined.
func wellCoordinators(k twopc.Keeping) int { return []int{1, 2, 2}[k] }

// coordinatorMarks are what coordinators come to.
func coordinatorMarks(k twopc.Keeping) []string {
	if k == twopc.WithBackup {
		return []string{"active", "wounded", "replaced"}
	}
	return []string{"active", "wounded"}
}

// The variants differ in what a participant in doubt can do when the coordinator fails.
// All meet the same failure in the same workload; only twopc-blocking aims at the worst
// moment, so that it blocks in every run.

// twopcBlocking is the plain protocol.
func twopcBlocking() *engine.Scenario {
	s := variant("twopc-blocking", "the coordinator crashes; locks stay held", blockingVariant)
	s.Twin = "twopc-raft"
	return s
}

// twopcTimeout adds cooperative termination.
func twopcTimeout() *engine.Scenario {
	s := variant("twopc-timeout", "asking peers fails if all are in doubt", timeoutVariant)
	s.Twin = "twopc-raft"
	return s
}

// twopcBackup adds a second coordinator.
func twopcBackup() *engine.Scenario {
	s := variant("twopc-backup", "a backup takes over and fences the old one", backupVariant)
	s.Twin, s.Tolerates = "twopc-blocking", kit.AnyNetwork
	return s
}

// twopcRaft keeps decisions in a Raft group.
func twopcRaft() *engine.Scenario {
	s := variant("twopc-raft", "a Raft group stores the commit decisions", raftVariant)
	s.Twin, s.Tolerates = "twopc-blocking", kit.AnyNetwork
	return s
}

// twopcVariants compares them.
func twopcVariants() *engine.Scenario {
	s := variant("twopc-variants", "blocking time and cost of 2PC variants", blockingVariant)
	s.Twin = "twopc-blocking"
	s.Params = append([]engine.Param{{Name: "variant", Kind: engine.Choice, Default: blockingVariant, Words: variants[:], Help: "what a participant in doubt can do: wait; ask its peers; ask a backup; ask a Raft group; run the termination protocol (3pc: permanent crashes, bounded delays)"}}, s.Params...)
	s.Vary = &engine.Vary{Param: "variant", Values: variants[:], Seeds: 200, Measures: []string{longestInDoubt, blockedRuns, unanswered, kit.Latency, messagesPerTx, syncsPerTx}}
	of := func(f func(string, engine.Values) engine.Declaration) func(engine.Values) engine.Declaration {
		return func(v engine.Values) engine.Declaration { return f(v.Choice("variant"), v) }
	}
	s.Declare = of(declareComparison)
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		return coordinatorFails(v.Choice("variant"), v, seed)
	}
	s.Build = func(b *engine.Build) { buildVariant(b.Values.Choice("variant"), b) }
	s.Config = func(v engine.Values) sim.Config { return variantWorld(v.Choice("variant")) }
	s.Validate = variantFits
	return s
}

const (
	blockingVariant = "blocking"
	timeoutVariant  = "timeout"
	backupVariant   = "backup"
	raftVariant     = "raft"
	threeVariant    = "3pc" // of twopc-variants only: in a world with bounds, where a crash is for good
)

var variants = [...]string{blockingVariant, timeoutVariant, backupVariant, raftVariant, threeVariant}

// variantFits makes sure that three-phase commit has somebody to agree with.
func variantFits(v engine.Values) error {
	if v.Choice("variant") != threeVariant {
		return nil
	}
	return twoParticipants(v)
}

// declareComparison is declareVariant for a coordinator that fails at any time, for all
// variants alike: then it depends on the time whether anybody is blocked at all. A
// coordinator that is only paused is nothing that three-phase commit has promised to
// survive.
func declareComparison(which string, v engine.Values) engine.Declaration {
	d := declareVariant(which, v)
	switch {
	case which == threeVariant && v.Choice("failure") == "pause":
		d.Properties = nil
		for _, name := range []string{kit.InDoubt, kit.Serializable, kit.Conserved, "threepc.agreement", run.RestProperty} {
			d.Properties = append(d.Properties, engine.Declared{Property: name, Promise: engine.Open})
		}
	case d.Promise(kit.InDoubt) == engine.AlwaysFails:
		d.Properties[0].Promise = engine.SometimesFails
	}
	if waits(which) {
		d.Properties = append(d.Properties, engine.Declared{Property: run.RestProperty, Promise: engine.Open})
	}
	return d
}

// waits reports whether a variant's participants may have to wait for the coordinator that has failed.
func waits(which string) bool { return which == blockingVariant || which == timeoutVariant }

func variant(name, shows, which string) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"blocking"},
		Params: append(bankParams("160"),
			engine.Param{Name: "failure", Kind: engine.Choice, Default: "crash", Words: []string{"crash", "pause"}, Help: "how the coordinator fails"},
			engine.Param{Name: "down", Kind: engine.Duration, Default: "8s", Min: int64(100 * time.Millisecond), Max: int64(time.Minute), Help: "how long the coordinator is unavailable"},
			engine.Param{Name: "bound", Kind: engine.Duration, Default: "4s", Min: int64(time.Second), Max: int64(time.Minute), Help: "how long a participant may be in doubt"}),
		Declare: func(v engine.Values) engine.Declaration { return declareVariant(which, v) },
		Config:  func(engine.Values) sim.Config { return variantWorld(which) },
		Script: func(v engine.Values, seed uint64) []faults.Entry {
			plan := coordinatorFails(which, v, seed)
			if which == blockingVariant {
				plan[0].Moment = worstMoment()
			}
			return plan
		},
		Build:          func(b *engine.Build) { buildVariant(which, b) },
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

// variantWorld is the local network, or for three-phase commit one that keeps its bound.
func variantWorld(which string) sim.Config {
	if which == threeVariant {
		return sim.Config{Net: inTime()}
	}
	return sim.Config{Net: kit.LAN(), Disk: kit.Disks()}
}

func buildVariant(which string, b *engine.Build) {
	if which == threeVariant {
		addThreepc(b, variantThink())
		return
	}
	c := twopc.Client{Config: variantConfig(which, b.Values), Think: variantThink()}
	addBank(b, c.Config.Coordinator, c, b.Values.Duration("bound"))
}

func variantThink() sim.Dist { return sim.Uniform(20*time.Millisecond, 60*time.Millisecond) }

// keepers says which variants keep decisions elsewhere than with one coordinator.
func keepers() map[string]twopc.Keeping {
	return map[string]twopc.Keeping{backupVariant: twopc.WithBackup, raftVariant: twopc.OnRaft}
}

func variantConfig(which string, v engine.Values) twopc.Config {
	cfg := bankConfig(v, keepers()[which])
	cfg.AskPeers = which != blockingVariant
	return cfg
}

// failsFrom and failsUntil are when the coordinator fails: the clients are busy, and a
// backup has joined.
const (
	failsFrom  = 1500 * time.Millisecond
	failsUntil = 2200 * time.Millisecond
)

func declareVariant(which string, v engine.Values) engine.Declaration {
	return engine.Declaration{
		Model: faults.Model{Kinds: []faults.Kind{"crash", "pause"}, MaxDown: 1, Most: time.Minute},
		Properties: []engine.Declared{
			{Property: kit.InDoubt, Promise: blocks(which, v)},
			{Property: kit.Serializable, Promise: engine.Holds},
			{Property: kit.Conserved, Promise: engine.Holds},
		},
		Least: failsUntil + v.Duration("down") + time.Second,
		Chaos: 70 * time.Second,
		Quiet: 30 * time.Second,
		Marks: variantMarks(which),
	}
}

// variantMarks are what coordinators of a variant come to.
func variantMarks(which string) []string {
	keeping, kept := keepers()[which]
	if !kept {
		return nil
	}
	return coordinatorMarks(keeping)
}

// blocks is what is promised about the time in doubt. Without others who know, it lasts
// as long as the failure. With peers it depends on whether one of them knows; a backup
// takes over in little more than 600 ms, and Raft elects a leader in 290 ms or a few times
// that.
func blocks(which string, v engine.Values) engine.Promise {
	down, bound := v.Duration("down"), v.Duration("bound")
	switch {
	case !waits(which) || down+time.Second < bound:
		return engine.Holds
	case down <= bound+time.Second || v.Int("ops") < 40*v.Int("clients"): // the clients may be done before
		return engine.Open
	case which == blockingVariant && v.Choice("failure") == "crash":
		return engine.AlwaysFails
	default:
		return engine.SometimesFails
	}
}

// worstMoment is when all have voted yes and the decision is not on the disk yet.
func worstMoment() faults.Moment { return faults.Moment{Of: sim.Syncing, Name: "twopc.Commit"} }

// coordinatorFails stops the coordinator while the clients are busy, at a time that is the
// same for all variants; under three-phase commit, for good.
func coordinatorFails(which string, v engine.Values, seed uint64) []faults.Entry {
	at := kit.DrawnTime(seed, "coordinator fails", 1, failsFrom, failsUntil)
	e := faults.Entry{Fault: faults.Crash{Target: faults.Aim(faults.Leader)}, At: sim.Time(at), For: v.Duration("down")}
	switch {
	case v.Choice("failure") == "pause":
		e.Fault = faults.Pause{Target: faults.Aim(faults.Leader)}
	case which == threeVariant:
		e.For = 0
	}
	return []faults.Entry{e}
}
