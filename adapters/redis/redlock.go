package redis

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/history/ops"
)

const lockTTL = 2 * time.Second

// Redlock has five servers without persistence, and two clients that take a lock on them with redsync. The holder
// writes to a sixth server, the store, which also issues the fencing tokens that Redlock lacks.
func Redlock() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "redis-redlock",
		Shows: "Redlock with redsync on five Redis servers: two holders after a pause, a clock step or a quick restart",
		Params: []scenarios.Param{
			{Name: "hazard", Kind: scenarios.Choice, Default: "none", Words: []string{"none", "pause", "clock", "restart"}, Keep: true,
				Help: "a fault that Redlock does not tolerate: paused clients, clock steps, or restarts within the lock's TTL"},
			{Name: "fencing", Kind: scenarios.Bool, Default: "false", Help: "the store rejects a write with an old token"},
			duration("6s"),
		},
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare:    declareRedlock,
		Script:     stepMajority,
		Config:     world,
		Build:      buildRedlock,
		Audit:      func(scenarios.Values) sim.Node { return client.Node("accepted")() },
		Judge:      func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) { return service.Fencing(w.History()) },
	}
}

func declareRedlock(v scenarios.Values) scenarios.Declaration {
	// The fault phase outlasts the clients, because its end restarts all servers without a delay.
	d := scenarios.Declaration{Model: redlockModel(v.Choice("hazard")), Chaos: v.Duration("duration") + 2*lockTTL, Quiet: 10 * time.Second}
	d.Model.Busy = v.Duration("duration")
	if v.Choice("hazard") != "none" {
		d.Properties = append(d.Properties, mayFail("one-holder"))
	}
	if !v.Bool("fencing") { // even with one holder, a write that has timed out can arrive late
		d.Properties = append(d.Properties, mayFail("no-stale-write"))
	}
	return d
}

func redlockModel(hazard string) faults.Model {
	m := faults.Model{
		Kinds:   []faults.Kind{"crash", "pause", "loss", "delay", "hold"},
		MaxDown: 3, MinDowntime: lockTTL, Protected: []sim.NodeID{sim.Server(6)}, Thorough: true,
		Least: 50 * time.Millisecond, Most: 2 * lockTTL, LossPPM: 100_000, Delay: 30 * time.Millisecond,
	}
	switch hazard {
	case "pause":
		m.ClientKinds, m.Holders = []faults.Kind{"pause"}, true
	case "clock":
		m.Kinds, m.Step = append(m.Kinds, "clock_step"), 2*lockTTL
	case "restart":
		m.MinDowntime = 0
	}
	return m
}

// stepMajority is the clock hazard. Generated steps seldom hit three servers within one critical section.
func stepMajority(v scenarios.Values, seed uint64) []faults.Entry {
	if v.Choice("hazard") != "clock" {
		return nil
	}
	r := rand.New(rand.NewPCG(seed, 0))
	step := faults.ClockStep{Target: faults.Aim(faults.Majority), By: time.Duration(1+r.IntN(8)) * lockTTL / 4}
	return []faults.Entry{{Fault: step, At: sim.Time(r.Int64N(int64(v.Duration("duration"))))}}
}

func buildRedlock(b *scenarios.Build) {
	w := b.World
	for range 5 {
		w.AddServer(servers.Redis(`save ""`).Node())
	}
	w.AddNamedServer("store", servers.Redis(durable).Node())
	worker := client
	worker.Views = []guest.Pattern{{Match: workerRole}}
	for _, start := range []string{"300ms", "900ms"} {
		w.AddClient(worker.Node("-start", start, "-for", b.Values.Text("duration"), "-ttl", lockTTL.String(),
			fmt.Sprint("-fencing=", b.Values.Bool("fencing")), "lock"))
	}
	w.AddInvariant(atMostOne("one-holder", "holder", w.Clients()))
	b.Count("rejected writes", func() (n int64, known bool) {
		for _, op := range w.History() {
			if accepted, isWrite := op.Output.(bool); isWrite && !accepted {
				n++
			}
		}
		return n, true
	})
}

var workerRole = regexp.MustCompile(`^now (?P<role>holder|idle)`)
