package events

import (
	"time"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/checker/spec"
	"distsim/internal/hunt/engine"
	"distsim/nodes/events"
	"distsim/nodes/raft"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// The replicated event store. Clients read a stream, decide, and append what follows from it.

// esScenario appends at the version that was read.
func esScenario() *engine.Scenario {
	s := eventStore("es", "expected versions: no update is lost", events.Checked)
	s.Twin, s.Declare = "es-naive", declareEvents
	s.Params = kit.Drawing(s.Params, eventDraws())
	s.Weaker = func(engine.Values) []engine.Weakening {
		return []engine.Weakening{{Name: "unchecked-versions", Shows: "appends do not check the expected version", Build: buildEvents(events.Overwrite)}}
	}
	s.NeverChosen = func(op ops.Operation) bool {
		x, ok := op.(ops.EventOp)
		return ok && x.Kind == ops.AppendEvents && x.Expect == ops.AnyVersion
	}
	return s
}

// esNaive appends at any version, so a decision may miss events.
func esNaive() *engine.Scenario {
	s := eventStore("es-naive", "appends without a version check: lost updates", events.Overwrite)
	s.Twin = "es"
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareEvents(v)
		if v.Int("clients") > 1 {
			d.Properties = []engine.Declared{
				{Property: levels.NoLostUpdate, Promise: engine.SometimesFails},
				{Property: kit.Linearizable, Promise: engine.Holds},
			}
		}
		return d
	}
	return s
}

func eventStore(name, shows string, updates events.Updates) *engine.Scenario {
	return &engine.Scenario{
		Name:       name,
		Shows:      shows,
		Problems:   []string{"data-inconsistency"},
		Params:     eventParams(),
		Config:     func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Build:      buildEvents(updates),
		Judge:      judgeEvents,
		Operations: ops.Events(),
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

func buildEvents(updates events.Updates) func(*engine.Build) {
	return func(b *engine.Build) {
		addEventServers(b)
		addEventClients(b, updates)
	}
}

// business is a scenario of processes that use the event store.
func business(name, shows string, params ...engine.Param) *engine.Scenario {
	return &engine.Scenario{
		Name:       name,
		Shows:      shows,
		Problems:   []string{"data-inconsistency"},
		Params:     append([]engine.Param{nodesParam(), kit.SnapshotsParam("0")}, params...),
		Config:     func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN(), Disk: kit.Disks()} },
		Operations: ops.Vocabulary{},
		Tolerates:  []string{kit.AllDown, kit.ClockRates},
	}
}

func nodesParam() engine.Param {
	return engine.Param{Name: "nodes", Default: "3", Min: 1, Max: 99, Help: "servers"}
}

func eventParams() []engine.Param {
	return []engine.Param{
		nodesParam(),
		{Name: "clients", Default: "3", Min: 1, Max: 99, Help: "clients, each with one operation at a time"},
		{Name: "streams", Default: "3", Min: 1, Max: 1000, Help: "streams that the clients share"},
		{Name: "ops", Default: "150", Min: 1, Max: 1_000_000, Help: "reads and appends in total, spread evenly over the clients"},
		kit.SnapshotsParam("0"),
	}
}

// eventDraws is what hunts draw of an event store.
func eventDraws() kit.Draws {
	return kit.Draws{"nodes": kit.Counts(1, 2, 3, 3, 4, 5), "clients": kit.Counts(1, 3, 3, 6), "streams": kit.Counts(1, 3, 3, 10), "snapshots": kit.Counts(0, 0, 5)}
}

func declareEvents(v engine.Values) engine.Declaration {
	live := kit.KVLive(v.Int("nodes"))
	if live != nil {
		live.Probe = probeEvents
	}
	return engine.Declaration{
		Model:      kit.RaftModel(v.Int("nodes")),
		Properties: []engine.Declared{{Property: kit.Linearizable, Promise: engine.Holds}, {Property: levels.NoLostUpdate, Promise: engine.Holds}},
		Chaos:      6 * time.Second,
		Quiet:      30 * time.Second,
		Live:       live,
		Marks:      []string{"repeated append", "segments found"},
	}
}

// probeEvents adds a client that appends once.
func probeEvents(b *engine.Build, patience time.Duration) sim.NodeID {
	return b.World.AddClient(func() sim.Node {
		return sim.NewProc(func(p *sim.Proc) {
			s := events.Open(p)
			s.Deadline = patience
			s.Append("probe", ops.AnyVersion, "probe")
		})
	})
}

func addEventServers(b *engine.Build) {
	every := b.Values.Int("snapshots")
	for range b.Values.Int("nodes") {
		id := b.World.AddServer(events.New(raft.Config{SnapshotEvery: every}))
		b.World.AddBuild(id, kit.NextBuild, events.New(raft.Config{SnapshotEvery: every, PreVote: true, CheckQuorum: true}))
	}
	b.World.AddInvariant(events.Invariants()...)
	b.World.AddInvariant(kit.CatchUp("raft"))
}

func addEventClients(b *engine.Build, updates events.Updates) {
	n, total := b.Values.Int("clients"), b.Values.Int("ops")
	for i := range n {
		b.World.AddClient(events.Client{
			Ops:      (total + n - 1 - i) / n,
			Streams:  b.Values.Int("streams"),
			Updates:  updates,
			Think:    sim.Uniform(0, 150*time.Millisecond),
			Workload: kit.ListOf[ops.EventOp](b.Workload),
		}.Node)
	}
	kit.AsksInAll(b, total)
}

// judgeEvents decides whether the store was linearizable, and whether an update was lost.
func judgeEvents(_ engine.Values, w *sim.World) ([]checker.Result, error) {
	store, err := judgeStore(w)
	return []checker.Result{store, judgeUpdates(w.History())}, err
}

// judgeStore decides whether the answers are those of one event store.
func judgeStore(w *sim.World) (checker.Result, error) {
	results, err := checker.Linearizable(w.History(), spec.Events(), 0)
	if err != nil {
		return checker.Result{}, err
	}
	merged := checker.Merge(results)
	merged.Property = kit.Linearizable
	return merged, nil
}
