package isolation

import (
	"strconv"
	"strings"
	"time"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/internal/hunt/engine"
	"distsim/nodes/mvcc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// anomaly is a workload that goes wrong at one level and is safe at the next. It needs no faults.
type anomaly struct {
	broken, fixed variant
	needs, has    txn.Level // what the workload needs, and what the broken variant provides
	params        []engine.Param
	build         func(*engine.Build, mvcc.Level)
	possible      func(engine.Values) bool // whether the parameters let transactions overlap
}

// variant is the store at one level.
type variant struct {
	name, shows string
	level       mvcc.Level
}

func (a anomaly) scenarios() []*engine.Scenario {
	return []*engine.Scenario{kit.MayNotRest(a.scenario(a.broken, a.fixed)), a.scenario(a.fixed, a.broken)}
}

func (a anomaly) scenario(is, twin variant) *engine.Scenario {
	return &engine.Scenario{
		Name: is.name, Shows: is.shows, Twin: twin.name,
		Problems: []string{"data-inconsistency"},
		Params:   a.params,
		Declare: func(v engine.Values) engine.Declaration {
			needed := engine.Holds
			if is == a.broken && a.possible(v) {
				needed = engine.SometimesFails
			}
			return engine.Declaration{
				Properties: []engine.Declared{{Property: a.needs.String(), Promise: needed}, {Property: a.has.String(), Promise: engine.Holds}},
				Chaos:      time.Minute,
				Quiet:      30 * time.Minute,
			}
		},
		Config:     world,
		Build:      func(b *engine.Build) { a.build(b, is.level) },
		Judge:      func(_ engine.Values, w *sim.World) ([]checker.Result, error) { return judge(w, a.needs, a.has) },
		Operations: ops.Txns(),
		Tolerates:  append([]string{"partitions", "crashes", "pauses"}, kit.AnyNetwork...),
	}
}

func twoClients(v engine.Values) bool { return min(v.Int("clients"), v.Int("ops")) >= 2 }

func read(key string) ops.Step { return ops.Step{Kind: ops.StepRead, Key: key} }

// lostUpdate has clients read a register and write it back.
func lostUpdate() anomaly {
	update := func(id history.ID, _ func(int) int) ops.Txn {
		return ops.Txn{Steps: []ops.Step{read("x"), {Kind: ops.StepWrite, Key: "x", Value: strconv.Itoa(100*id.N + id.Client)}}}
	}
	return anomaly{
		broken: variant{"mvcc-lost-update", "read committed loses an update", mvcc.ReadCommitted},
		fixed:  variant{"mvcc-first-committer", "snapshot isolation aborts the later writer", mvcc.SnapshotIsolation},
		needs:  txn.SnapshotIsolation, has: txn.ReadCommitted,
		params: []engine.Param{clientsParam("2"), opsParam("20")}, possible: twoClients,
		build: func(b *engine.Build, level mvcc.Level) {
			cfg := mvcc.Config{Level: level}
			addStore(b, cfg, 1)
			addClients(b, mvcc.Client{Config: cfg, Ops: b.Values.Int("ops"), Draw: update, Think: sim.Uniform(0, 50*time.Millisecond)}, b.Values.Int("clients"))
		},
	}
}

// fracturedRead has c1 append to two lists on different shards, while the other clients read both.
func fracturedRead() anomaly {
	writeOrRead := func(id history.ID, _ func(int) int) ops.Txn {
		if id.Client > 1 {
			return ops.Txn{Steps: []ops.Step{read("x"), read("y")}}
		}
		n := strconv.Itoa(id.N)
		return ops.Txn{Steps: []ops.Step{{Kind: ops.StepAppend, Key: "x", Value: n}, {Kind: ops.StepAppend, Key: "y", Value: n}}}
	}
	return anomaly{
		broken: variant{"mvcc-fractured-read", "a reader sees half of a transaction", mvcc.ReadCommitted},
		fixed:  variant{"mvcc-snapshot-read", "a snapshot has all of it or nothing", mvcc.SnapshotIsolation},
		needs:  txn.SnapshotIsolation, has: txn.ReadCommitted,
		params: []engine.Param{clientsParam("3"), opsParam("24")}, possible: twoClients,
		build: func(b *engine.Build, level mvcc.Level) {
			cfg := mvcc.Config{Level: level, Cuts: []string{"y"}}
			addStore(b, cfg, 2)
			addClients(b, mvcc.Client{Config: cfg, Ops: b.Values.Int("ops"), Draw: writeOrRead, Think: sim.Uniform(0, 30*time.Millisecond)}, b.Values.Int("clients"))
		},
	}
}

// writeSkew has two doctors, of whom one must stay on call each day. c1 is Alice and c2 is Bob; a
// doctor is on call until the day's register says off.
func writeSkew() anomaly {
	return anomaly{
		broken: variant{"mvcc-write-skew", "two doctors both go off call", mvcc.SnapshotIsolation},
		fixed:  variant{"mvcc-checked-reads", "serializable keeps one doctor on call", mvcc.Serializable},
		needs:  txn.Serializable, has: txn.SnapshotIsolation,
		params: []engine.Param{
			{Name: "days", Default: "5", Min: 1, Max: 7, Help: "days on which both doctors ask to go off call"},
			{Name: "shards", Default: "2", Min: 1, Max: 2, Help: "servers that store the roster; with two, each has one doctor's entries"},
		},
		possible: func(engine.Values) bool { return true },
		build: func(b *engine.Build, level mvcc.Level) {
			cfg := mvcc.Config{Level: level, Cuts: []string{"bob"}}
			addStore(b, cfg, b.Values.Int("shards"))
			addClients(b, mvcc.Client{Config: cfg, Ops: 2 * b.Values.Int("days"), Draw: goOffCall, Abort: colleagueIsOff, Think: sim.Uniform(0, 50*time.Millisecond)}, 2)
		},
	}
}

// goOffCall reads the colleague's entry for a day, and writes the doctor's own.
func goOffCall(id history.ID, _ func(int) int) ops.Txn {
	doctors := [...]string{"alice", "bob"}
	day := [...]string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}[id.N-1]
	own, other := doctors[id.Client-1]+"-"+day, doctors[2-id.Client]+"-"+day
	return ops.Txn{Steps: []ops.Step{read(other), {Kind: ops.StepWrite, Key: own, Value: "off"}}}
}

func colleagueIsOff(r ops.TxnRead) string {
	if r.Value != "off" {
		return ""
	}
	doctor, _, _ := strings.Cut(r.Key, "-")
	return doctor + " is off call already"
}
