package isolation

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/mvcc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
)

// levelNames are the values of the parameter isolation, indexed by mvcc.Level.
var levelNames = []string{"serializable", "snapshot-isolation", "read-committed"}

// guarantees are the properties of each mvcc.Level: its namesake, and its variant that respects real time.
var guarantees = [...][]txn.Level{
	mvcc.Serializable:      {txn.Serializable, txn.StrictSerializable},
	mvcc.SnapshotIsolation: {txn.SnapshotIsolation, txn.StrongSnapshotIsolation},
	mvcc.ReadCommitted:     {txn.ReadCommitted},
}

// underFaults runs random transactions, and checks what the chosen level guarantees.
func underFaults() *engine.Scenario {
	return &engine.Scenario{
		Name:     "mvcc",
		Shows:    "transactions under all tolerated faults",
		Problems: []string{"data-inconsistency"},
		Params: kit.Drawing([]engine.Param{
			{Name: "isolation", Kind: engine.Choice, Default: levelNames[0], Words: levelNames, Keep: true, Help: "the level that the store provides, and that is checked"},
			{Name: "values", Kind: engine.Choice, Default: "lists", Words: []string{"lists", "registers"}, Help: "whether transactions append to lists or write registers"},
			{Name: "shards", Default: "3", Min: 1, Max: 9, Help: "servers that store keys, beside the coordinator n1"},
			clientsParam("4"),
			{Name: "keys", Default: "4", Min: 1, Max: 100, Help: "keys in use at a time; k1 to k9 go to the shards in turn"},
			opsParam("120"),
			{Name: "steps", Default: "4", Min: 1, Max: 20, Help: "maximum reads and writes per transaction"},
		}, kit.Draws{"isolation": append(levelNames[:1:1], levelNames...), "values": {"lists", "lists", "lists", "registers"}, "shards": kit.Counts(1, 2, 3, 3, 4),
			"clients": kit.Counts(2, 4, 4, 8), "keys": kit.Counts(2, 3, 4, 8), "steps": kit.Counts(2, 4, 4, 6)}),
		Declare: declareUnderFaults,
		Config:  world,
		Build:   buildUnderFaults,
		Judge: func(v engine.Values, w *sim.World) ([]checker.Result, error) {
			return judge(w, guarantees[storeConfig(v).Level]...)
		},
		Operations: ops.Txns(),
		Tolerates:  []string{kit.ClockRates},
	}
}

func storeConfig(v engine.Values) mvcc.Config {
	return mvcc.Config{
		Level: mvcc.Level(slices.Index(levelNames, v.Choice("isolation"))),
		Cuts:  []string{"k2", "k3", "k4", "k5", "k6", "k7", "k8", "k9"},
	}
}

func buildUnderFaults(b *engine.Build) {
	v, cfg := b.Values, storeConfig(b.Values)
	txns := workload.Txns{Keys: v.Int("keys"), MaxSteps: v.Int("steps"), Registers: v.Choice("values") == "registers"}
	addStore(b, cfg, v.Int("shards"))
	addClients(b, mvcc.Client{Config: cfg, Ops: v.Int("ops"), Draw: txns.Draw, Think: sim.Uniform(0, 60*time.Millisecond)}, v.Int("clients"))
}

func declareUnderFaults(v engine.Values) engine.Declaration {
	servers := 1 + v.Int("shards")
	d := engine.Declaration{
		Model:  tolerated(servers),
		Chaos:  6 * time.Second,
		Quiet:  time.Minute,
		Live:   finalRead(storeConfig(v), servers),
		Demand: kit.StruckInTime(v),
		Marks: []string{"key changed before the commit", "key locked at the commit", "read waits for a decision",
			"votes timed out", "ballot lost in a crash", "prepared transaction recovered"},
	}
	for _, l := range guarantees[storeConfig(v).Level] {
		d.Properties = append(d.Properties, engine.Declared{Property: l.String(), Promise: engine.Holds})
	}
	return d
}

// tolerated is the fault model of Raft, with any number of servers down and without upgrades.
func tolerated(servers int) faults.Model {
	m := kit.RaftModel(servers)
	m.Kinds = slices.DeleteFunc(m.Kinds, func(k faults.Kind) bool { return k == "upgrade" || k == "majorities_ring" })
	m.MaxDown, m.Builds = servers, nil
	m.Types = []string{"mvcc.prepare", "mvcc.vote", "mvcc.decision"}
	m.Moments = []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}, {Of: sim.Timeout},
		{Of: sim.Syncing, Name: "mvcc.vote"}, {Of: sim.Synced, Name: "mvcc.vote"},
		{Of: sim.Syncing, Name: "mvcc.decision"}, {Of: sim.Synced, Name: "mvcc.decision"}}
	return m
}

// finalRead promises that one transaction can read the first keys once all servers are healthy. With a
// snapshot, that needs the decision of every transaction which locks them.
func finalRead(cfg mvcc.Config, servers int) *engine.Liveness {
	readAll := func(history.ID, func(int) int) ops.Txn {
		t := ops.Txn{Steps: []ops.Step{read("k1")}}
		for _, key := range cfg.Cuts {
			t.Steps = append(t.Steps, read(key))
		}
		return t
	}
	return &engine.Liveness{
		Core:  []faults.Group{{Members: kit.Servers(1, servers), Well: servers}},
		Bound: kit.Seconds(60),
		Why:   "10 requests, each after at most one vote timeout of 1 s, with 20 tries of 100 ms for it and for a decision; a try succeeds with probability 0.98, so a false alarm is below 1e-9",
		Probe: func(b *engine.Build, patience time.Duration) sim.NodeID {
			return b.World.AddClient(mvcc.Client{Config: cfg, Ops: 1, Draw: readAll, Deadline: patience}.Node)
		},
	}
}
