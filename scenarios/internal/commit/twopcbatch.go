package commit

import (
	"fmt"
	"strconv"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/nodes/twopc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// twopcBatch measures what group prepare and group commit save, in messages and syncs,
// and what they cost in latency. Nothing is lost, nobody is in anybody's way, and every
// transfer concerns all participants: what remains is the protocol's own work.
func twopcBatch() *engine.Scenario {
	return &engine.Scenario{
		Name:     "twopc-batch",
		Shows:    "cost and latency of 2PC, by batch size",
		Problems: []string{"blocking"},
		Twin:     "twopc",
		Params: append(kit.Defaults(bankParams("640"), engine.Value{Name: "clients", Text: "64"}, engine.Value{Name: "accounts", Text: "192"}, engine.Value{Name: "audits", Text: "0"}),
			engine.Param{Name: "batch", Default: "1", Min: 1, Max: 99, Help: "transactions that are prepared, persisted and acknowledged together"},
			engine.Param{Name: "window", Kind: engine.Duration, Default: "2ms", Max: int64(time.Second), Help: "how long to wait for a batch to fill"},
			engine.Param{Name: "retry", Kind: engine.Duration, Default: "1s", Min: int64(time.Millisecond), Max: int64(time.Minute), Help: "retry timeout; if it is too short, disk queueing is mistaken for message loss"},
			engine.Param{Name: "latency", Kind: engine.Duration, Default: "1ms", Min: int64(10 * time.Microsecond), Max: int64(20 * time.Millisecond), Help: "latency of every message"},
			engine.Param{Name: "sync", Kind: engine.Duration, Default: "1ms", Max: int64(20 * time.Millisecond), Help: "duration of every disk sync"}),
		Validate: enoughAccounts,
		Declare: func(v engine.Values) engine.Declaration {
			return engine.Declaration{Properties: []engine.Declared{{Property: kit.Conserved, Promise: engine.Holds}}, Least: kit.Seconds(3), Chaos: kit.Seconds(600)}
		},
		Config: func(v engine.Values) sim.Config {
			return sim.Config{
				Net:  sim.NetConfig{Latency: sim.Fixed(v.Duration("latency"))},
				Disk: sim.DiskConfig{Sync: sim.Fixed(v.Duration("sync"))},
			}
		},
		Build: func(b *engine.Build) {
			cfg := bankConfig(b.Values, twopc.Alone)
			cfg.Batch, cfg.BatchWindow = b.Values.Int("batch"), b.Values.Duration("window")
			cfg.RetryEvery = b.Values.Duration("retry")
			addBank(b, cfg.Coordinator, twopc.Client{Config: cfg, Own: true, Most: 3, Timeout: time.Minute, Think: sim.Uniform(0, 2*b.Values.Duration("latency"))}, 0)
		},
		Vary: &engine.Vary{Param: "batch", Values: []string{"1", "2", "4", "8", "16", "32", "64"}, Seeds: 20,
			Measures: []string{kit.Latency, messagesPerTx, syncsPerTx}, Beside: textbook},
		Judge:          kit.JudgeBank,
		Operations:     ops.Bank(),
		CheckOperation: kit.AccountsExist,
	}
}

// enoughAccounts makes sure that each client has one of its own at each participant.
func enoughAccounts(v engine.Values) error {
	if need := v.Int("clients") * v.Int("participants"); v.Int("accounts") < need {
		return fmt.Errorf("accounts=%d: each of %d clients needs its own account on each of %d participants; want %d or more",
			v.Int("accounts"), v.Int("clients"), v.Int("participants"), need)
	}
	return nil
}

// textbook is what two-phase commit with presumed abort costs for n participants, each
// transaction by itself (Bernstein, Hadzilacos and Goodman 1987, section 7.4, and Mohan,
// Lindsay and Obermarck 1986): prepare, vote, commit and acknowledgement; two forced
// writes at each participant and one at the coordinator.
func textbook(v engine.Values) []engine.Value {
	n := v.Int("participants")
	return []engine.Value{{Name: "4n", Text: strconv.Itoa(4 * n)}, {Name: "2n+1", Text: strconv.Itoa(2*n + 1)}}
}
