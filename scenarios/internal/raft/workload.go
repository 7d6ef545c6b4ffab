package raft

import (
	"slices"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// A steady stream of writes hides bugs: a server that misses a moment of it has an old log, and cannot
// win an election. So hunts also draw clients that pause, come in bursts, or rarely write.

// workloadParams say what the clients do. One run in fifty is eight times as long, which adds about
// a seventh to the cost of a hunt.
func workloadParams() []engine.Param {
	return []engine.Param{
		{Name: "mix", Kind: engine.Choice, Default: "all", Words: []string{"all", "appends", "reads", "rare-writes"},
			Draw: []string{"all", "all", "appends", "appends", "reads", "rare-writes"},
			Help: "operations: all kinds, appends and gets, 8 gets per put, or 50 gets per put"},
		{Name: "pace", Kind: engine.Choice, Default: "steady", Words: []string{"steady", "sparse", "pauses", "bursts"},
			Draw: []string{"steady", "sparse", "pauses", "bursts"},
			Help: "clients work steadily, spread their operations over the fault phase, pause for up to 1s now and then, or send bursts"},
		{Name: "scale", Default: "1", Min: 1, Max: 1000, Draw: append(slices.Repeat(kit.Counts(1), 49), "8"),
			Help: "multiplies ops, and the lengths of the fault and recovery phases"},
	}
}

var mixes = map[string]kv.Mix{
	"all":         kit.AllKinds,
	"appends":     {Get: 1, Append: 2},
	"reads":       {Get: 8, Put: 1},
	"rare-writes": {Get: 50, Put: 1},
}

var usualThink = sim.Uniform(0, 40*time.Millisecond)

// addWorkload adds the clients. Steady is their think time at the steady pace, and chaos the length of
// the fault phase.
func addWorkload(b *engine.Build, v engine.Values, steady sim.Dist, chaos time.Duration) {
	total, think := v.Int("ops")*v.Int("scale"), steady
	switch v.Choice("pace") {
	case "sparse":
		each := (total + v.Int("clients") - 1) / v.Int("clients")
		think = sim.Uniform(0, 2*chaos/time.Duration(each))
	case "pauses":
		think = sim.Bimodal(think.Min(), think.Max(), 200*time.Millisecond, time.Second, 30_000)
	case "bursts":
		think = sim.Bimodal(0, 0, 100*time.Millisecond, 500*time.Millisecond, 70_000)
	}
	kit.AddClientsFor(b, total, think, mixes[v.Choice("mix")])
}

// declareWorkload gives a larger workload more time.
func declareWorkload(d engine.Declaration, v engine.Values) engine.Declaration {
	scale := time.Duration(v.Int("scale"))
	d.Chaos, d.Quiet = scale*d.Chaos, scale*d.Quiet
	return d
}
