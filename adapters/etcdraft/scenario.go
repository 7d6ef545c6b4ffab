package main

import (
	"errors"
	"time"

	"distsim/adapters/etcdraft/host"
	"distsim/nodes/kv"
	"distsim/nodes/raft/invariant"
	"distsim/scenarios"
	"distsim/sim"
)

// etcdRaft is the scenario raft on the Raft library of etcd.
func etcdRaft() *scenarios.Scenario {
	s := scenarios.RaftStore("etcd-raft", "etcd's Raft library under all tolerated faults", addServers, host.Applied)
	s.Problems = []string{"split-brain", "data-inconsistency"}
	s.Params = append(s.Params, knobs()...)
	for i := range s.Params {
		if values, ok := draws[s.Params[i].Name]; ok {
			s.Params[i].Draw = values
		}
	}
	s.Validate = validate
	s.Script = script
	build := s.Build
	s.Build = func(b *scenarios.Build) {
		if build(b); b.Values.Int("drift") > 0 {
			addReaders(b)
		}
	}
	declare := s.Declare
	s.Declare = func(v scenarios.Values) scenarios.Declaration { return adapt(declare(v), v) }
	return s
}

// draws are the values that hunts choose from. They leave out the combinations with known violations,
// such as async without votefirst, unless those are set.
var draws = map[string][]string{
	"nodes":       {"1", "2", "3", "3", "3", "3", "4", "5", "5", "7"},
	"clients":     {"1", "2", "3", "3", "8"},
	"keys":        {"1", "4", "4", "8"},
	"reads":       {"log", "index"},
	"prevote":     {"true", "false"},
	"checkquorum": {"true", "false"},
	"async":       {"false", "true"},
	"votefirst":   {"false", "true"},
	"snapshot":    {"0", "3", "50"},
	"keep":        {"0", "10"},
	"spares":      {"0", "0", "0", "0", "2"},
	"resize":      {"none", "none", "none", "single", "joint"},
	"every":       {"50ms", "200ms"},
	"bytes":       {"0", "100", "4096"},
}

func knobs() []scenarios.Param {
	return []scenarios.Param{
		{Name: "reads", Kind: scenarios.Choice, Default: "log", Words: []string{"log", "index", "lease"},
			Help: "how reads are served: through the log, by read index, or by read index with the leader's lease"},
		{Name: "prevote", Kind: scenarios.Bool, Default: "true", Help: "PreVote: a node checks that it could win before it starts an election"},
		{Name: "checkquorum", Kind: scenarios.Bool, Default: "true",
			Help: "CheckQuorum: a leader steps down without responses from a quorum; followers in contact with a leader ignore candidates"},
		{Name: "async", Kind: scenarios.Bool, Default: "false",
			Help: "messages do not wait for the disk, unless the library attaches them to a write (AsyncStorageWrites)"},
		{Name: "votefirst", Kind: scenarios.Bool, Default: "false",
			Help: "with async: a candidate persists its own vote before it requests votes, which the library does not require"},
		{Name: "snapshot", Default: "50", Max: 1_000_000, Help: "log entries between snapshots; 0: no snapshots"},
		{Name: "keep", Default: "10", Max: 1_000_000, Help: "entries kept in the log after compaction"},
		{Name: "spares", Max: 8, Default: "0", Help: "servers that start outside the group and replace members one after another"},
		{Name: "resize", Kind: scenarios.Choice, Default: "none", Words: []string{"none", "single", "joint"},
			Help: "leaders keep removing and adding voters: never, one server at a time, or several by joint consensus"},
		{Name: "every", Kind: scenarios.Duration, Default: "200ms", Min: int64(time.Millisecond), Max: int64(time.Minute),
			Help: "with resize: time between changes; the first follows the election"},
		{Name: "ring", Kind: scenarios.Bool, Default: "false",
			Help: "instead of random faults, each server reaches a different majority for 8s, and the leader must stay stable"},
		{Name: "drift", Default: "0", Max: 500_000,
			Help: "with reads=lease: instead of random faults, clocks drift by this many parts per million and leaders are isolated; leases allow for the drift"},
		{Name: "bytes", Default: "4096", Max: 1 << 20, Help: "maximum bytes of entries per message, which always carries at least one; 0: one entry"},
	}
}

func validate(v scenarios.Values) error {
	if v.Int("spares") >= v.Int("nodes") {
		return errors.New("spares must be fewer than nodes: the other nodes form the initial group")
	}
	if v.Choice("reads") == "lease" && !v.Bool("checkquorum") {
		return errors.New("reads=lease needs checkquorum=true: without it a leader has no lease")
	}
	switch {
	case v.Int("drift") > 0 && v.Choice("reads") != "lease":
		return errors.New("drift needs reads=lease: other reads do not depend on clocks")
	case v.Int("drift") > 0 && v.Bool("ring"):
		return errors.New("drift and ring both replace the random faults: choose one")
	case v.Bool("ring") && v.Int("nodes") < 4:
		return errors.New("ring needs nodes=4 or more: in a ring of three, every server reaches all others")
	case v.Choice("resize") != "none" && v.Int("spares") > 0:
		return errors.New("resize and spares both change the group: choose one")
	case v.Choice("resize") != "none" && v.Int("nodes") < 2:
		return errors.New("resize needs nodes=2 or more: the leader always remains a voter")
	}
	return nil
}

// addServers adds the group. Its second build asks before it campaigns and steps down
// without a quorum if the first does not, and the other way round.
func addServers(b *scenarios.Build) {
	cfg := configure(b.Values)
	next := cfg
	next.PreVote, next.CheckQuorum = !cfg.PreVote, !cfg.CheckQuorum || cfg.Lease
	for range b.Values.Int("nodes") {
		id := b.World.AddServer(func() sim.Node { return host.NewServer(cfg) })
		b.World.AddBuild(id, "v2", func() sim.Node { return host.NewServer(next) })
	}
	b.World.AddInvariant(host.Invariants(cfg.Archive)...)
	b.World.AddInvariant(invariant.CatchUp(2*time.Second, "raft"))
	if b.Values.Bool("ring") {
		b.World.AddInvariant(judgeLeaders()...)
	}
}

func configure(v scenarios.Values) host.Config {
	reads := kv.ByIndex
	if v.Choice("reads") == "log" {
		reads = kv.FromLog
	}
	cfg := host.Config{
		Reads: reads, Lease: v.Choice("reads") == "lease",
		AsyncWrites: v.Bool("async"), VoteFirst: v.Bool("votefirst"),
		PreVote: v.Bool("prevote"), CheckQuorum: v.Bool("checkquorum"), MaxBytes: uint64(v.Int("bytes")),
		SnapshotEvery: uint64(v.Int("snapshot")), Keep: uint64(v.Int("keep")), Spares: v.Int("spares"), Archive: &host.Archive{},
		Resizing: resizing[v.Choice("resize")], ResizeEvery: v.Duration("every"),
	}
	if drift := v.Int("drift"); drift > 0 { // elections take little of these timeouts
		cfg.DriftPPM, cfg.Tick = int64(drift), 20*time.Millisecond
	}
	return cfg
}

var resizing = map[string]host.Resizing{"none": host.Fixed, "single": host.OneByOne, "joint": host.Jointly}
