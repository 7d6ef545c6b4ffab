package raft

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/members"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// Many bugs need two features at once, such as a lease and a restart, or a snapshot and a membership
// change. So the scenarios of correct Raft share one set of parameters, and a hunt of any of them
// draws all that its subject leaves open.

// featureParams are the options of the servers. Small batches and frequent snapshots are drawn often,
// because they reach rare states in short runs.
func featureParams() []engine.Param {
	snapshots := kit.SnapshotsParam("0")
	snapshots.Draw = kit.Counts(0, 0, 0, 3, 20)
	every := everyParam()
	every.Draw = []string{"30ms", "200ms"}
	return []engine.Param{
		{Name: "reads", Kind: engine.Choice, Default: "log", Words: kv.ReadsNames(), Draw: []string{"log", "log", "index", "index", "lease", "lease"},
			Help: "how reads are served: through the log, by read index, from the leader's memory, or under its lease, which needs checkquorum"},
		{Name: "prevote", Kind: engine.Bool, Default: "false", Draw: []string{"false", "false", "true"},
			Help: "PreVote: a node checks that it could win before it starts an election"},
		{Name: "checkquorum", Kind: engine.Bool, Default: "false", Draw: []string{"false", "true"},
			Help: "CheckQuorum: a leader steps down without responses from a quorum; followers in contact with a leader ignore candidates"},
		{Name: "handover", Kind: engine.Duration, Default: "0s", Max: int64(time.Minute), Draw: []string{"0s", "0s", "0s", "100ms", "500ms"},
			Help: "a leader transfers leadership after this time; 0: never"},
		{Name: "batch", Default: "64", Min: 1, Max: 1_000_000, Draw: kit.Counts(1, 1, 2, 8, 64), Help: "maximum entries per append message"},
		{Name: "window", Default: "0", Max: 1_000_000, Draw: kit.Counts(0, 0, 10), Help: "maximum unacknowledged entries in flight to a follower; 0: one message"},
		snapshots,
		{Name: "chunk", Default: "65536", Min: 1, Max: 1_000_000, Draw: kit.Counts(64, 65536), Help: "bytes per snapshot message"},
		{Name: "trailing", Default: "-1", Min: -1, Max: 1_000_000, Draw: kit.Counts(-1, 0, 0),
			Help: "entries kept in memory after compaction, for followers that lag slightly; -1: as many as between snapshots"},
		{Name: "changes", Kind: engine.Choice, Default: "none", Words: []string{"none", "single", "any"}, Draw: []string{"none", "none", "none", "none", "single", "any"},
			Help: "membership changes: none, one server leaves and rejoins, or any configuration follows the first three servers"},
		every,
	}
}

func everyParam() engine.Param {
	return engine.Param{Name: "every", Kind: engine.Duration, Default: "200ms", Min: int64(time.Millisecond), Max: int64(time.Minute),
		Help: "time between membership changes"}
}

// features says how a scenario uses the shared parameters.
type features struct {
	fixed    map[string]string // its subject, and what its properties rule out: these are not parameters
	defaults map[string]string
	draws    kit.Draws                       // in place of the shared lists, and for its own parameters
	think    sim.Dist                        // of the steady pace; zero: usualThink
	adjust   func(engine.Values, *kv.Config) // sets what no shared parameter does; may be nil

	lateLeases func(engine.Values) bool // whether to leave out exclusiveLeases; nil: never
}

// addTo appends the shared parameters to those of a scenario, lets them build its world, and fits its
// declaration to them.
func (f features) addTo(s *engine.Scenario) {
	for _, p := range slices.Concat(featureParams(), workloadParams()) {
		if text, ok := f.defaults[p.Name]; ok {
			p.Default = text
		}
		if _, ok := f.fixed[p.Name]; !ok {
			s.Params = append(s.Params, p)
		}
	}
	s.Params = kit.Drawing(s.Params, f.draws)
	validate, declare := s.Validate, s.Declare
	s.Validate = func(v engine.Values) error {
		if err := validateFeatures(f.complete(v)); err != nil || validate == nil {
			return err
		}
		return validate(v)
	}
	s.Declare = func(v engine.Values) engine.Declaration { return declareFeatures(declare(v), f.complete(v)) }
	s.Build = func(b *engine.Build) { f.build(s, b, f.servers(b.Values)) }
}

// complete adds the fixed values to the parameters of a run.
func (f features) complete(v engine.Values) engine.Values {
	v = slices.Clone(v)
	for _, name := range slices.Sorted(maps.Keys(f.fixed)) {
		v = append(v, engine.Value{Name: name, Text: f.fixed[name]})
	}
	return v
}

func (f features) build(s *engine.Scenario, b *engine.Build, cfg kv.Config) {
	kit.AddServers(b, cfg)
	addNextBuild(b, cfg)
	if cfg.Reads == kv.ByLease && (f.lateLeases == nil || !f.lateLeases(b.Values)) {
		b.World.AddInvariant(exclusiveLeases())
	}
	addWorkload(b, f.complete(b.Values), cmp.Or(f.think, usualThink), s.Declare(b.Values).Chaos)
}

// leaseDrift is the clock drift that leases allow for, in parts per million: that of kit.RaftModel.
var leaseDrift = uint32(kit.RaftModel(1).DriftPPM)

// servers is the configuration that the parameters ask for.
func (f features) servers(v engine.Values) kv.Config {
	v = f.complete(v)
	cfg := kv.Config{Reads: kit.ReadsOf(v), HandOver: v.Duration("handover"), Raft: raft.Config{
		PreVote: v.Bool("prevote"), CheckQuorum: v.Bool("checkquorum"), DriftPPM: leaseDrift, MaxBatch: v.Int("batch"), Window: v.Int("window"),
		SnapshotEvery: v.Int("snapshots"), SnapshotChunk: v.Int("chunk"), Trailing: trailing(v.Int("trailing")),
	}}
	if changes := v.Choice("changes"); changes != "none" {
		cfg.Reshape, cfg.Rolling, cfg.Raft.Change = v.Duration("every"), changes == "single", members.Safest
	}
	if v.Choice("changes") == "any" {
		cfg.Raft.Peers = firstVoters(v)
	}
	if f.adjust != nil {
		f.adjust(v, &cfg)
	}
	return cfg
}

// trailing translates the parameter for raft.Config, in which 0 and −1 have each other's meaning.
func trailing(entries int) int {
	if entries > 0 {
		return entries
	}
	return -1 - entries
}

func validateFeatures(v engine.Values) error {
	if kit.ReadsOf(v) == kv.ByLease && !v.Bool("checkquorum") {
		return errors.New("reads=lease needs checkquorum=true: without it, followers vote for candidates while the leader's lease is valid")
	}
	return nil
}

// declareFeatures removes from a declaration what the features do not guarantee.
func declareFeatures(d engine.Declaration, v engine.Values) engine.Declaration {
	switch kit.ReadsOf(v) {
	case kv.FromMemory:
		// Rarely violated: a client that writes at a deposed leader gets no response and leaves it.
		// The scenario stale-read shows it better.
		d.Properties = []engine.Declared{{Property: kit.Linearizable, Promise: engine.Open}}
	case kv.ByLease: // leases bound the rate of clocks
		d.Model.Kinds = withoutKinds(d.Model.Kinds, "clock_slew", "clock_freeze")
	}
	if v.Choice("changes") != "none" {
		// A majority of the servers need not be one of the group, and the newest log may be that of a
		// server which has left.
		d.Live = nil
	}
	return declareWorkload(d, v)
}

func withoutKinds(kinds []faults.Kind, drop ...faults.Kind) []faults.Kind {
	return slices.DeleteFunc(slices.Clone(kinds), func(k faults.Kind) bool { return slices.Contains(drop, k) })
}

// optionalScript adds the parameter script, without which the faults are generated from the model.
func optionalScript(s *engine.Scenario, does string) {
	s.Params = append(s.Params, engine.Param{Name: "script", Kind: engine.Bool, Default: "true", Draw: []string{"true", "false", "false", "false"},
		Help: does + "; false: random faults of all tolerated kinds"})
	script := s.Script
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		if !v.Bool("script") {
			return nil
		}
		return script(v, seed)
	}
}
