package kit

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/sim"
)

// NextBuild is the build that upgrades go to: it asks before it campaigns and steps
// down when nobody answers, if the first does not, and the other way round. A
// cluster must survive any mixture.
const NextBuild = "v2"

// RaftModel is what Raft must survive: any minority down, all crash models, a
// bad network, disks that fail and say so, clocks that are wrong in every way,
// machines that are slow, and upgrades.
func RaftModel(nodes int) faults.Model {
	return faults.Model{
		Kinds: []faults.Kind{"partition", "partition_one_way", "isolate", "loss", "delay", "duplicate", "reorder", "corrupt",
			"bandwidth", "bridge", "majorities_ring", "hold", "clog", "swizzle_clog", "flap", "filter",
			"crash", "pause", "slow", "upgrade",
			"clock_drift", "clock_step", "clock_offset", "clock_slew", "clock_freeze",
			"sync_fail", "read_error", "disk_full", "disk_stall"},
		ThoroughKinds: []faults.Kind{"straggler"},
		MaxDown:       max(1, (nodes-1)/2),
		Servers:       nodes,
		Least:         300 * time.Millisecond,
		Most:          3 * time.Second,
		LossPPM:       300_000,
		DuplicatePPM:  300_000,
		Delay:         200 * time.Millisecond,
		DriftPPM:      50_000,
		Step:          time.Second,
		Offset:        time.Second,
		SlewPPM:       50_000,
		Slow:          30 * time.Millisecond,
		Builds:        []string{sim.FirstBuild, NextBuild},
		CrashModels:   []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.KeepAll, sim.TornTail, sim.KeepSubset},
		Window:        500 * time.Millisecond,
		CorruptPPM:    200_000,
		Bandwidth:     4_000,
		Types:         []string{"raft/raft.Append", "raft/raft.AppendReply", "raft/raft.VoteRequest", "raft/raft.VoteReply"},
		Moments: []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}, {Of: sim.Timeout},
			{Of: sim.Syncing, Name: "raft/raft.VoteReply"}, {Of: sim.Synced, Name: "raft/raft.VoteReply"},
			{Of: sim.Syncing, Name: "raft/raft.AppendReply"}, {Of: sim.Synced, Name: "raft/raft.AppendReply"},
			{Of: sim.Timeout, Name: "raft/raft.electionDue"}},
	}
}

// StruckInTime demands of a hunt that servers fail while clients wait, if these are busy.
func StruckInTime(v engine.Values) []run.Demand {
	if v.Int("ops") < 50 {
		return nil
	}
	return []run.Demand{{During: "crash"}, {During: "isolate"}}
}
