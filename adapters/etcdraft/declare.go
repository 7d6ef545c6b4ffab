package main

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/scenarios"
	"distsim/sim"
)

// adapt fits what is declared of the scenario raft to the library.
func adapt(d scenarios.Declaration, v scenarios.Values) scenarios.Declaration {
	d.Model.Types = []string{"raft/etcd.MsgApp", "raft/etcd.MsgAppResp", "raft/etcd.MsgVote", "raft/etcd.MsgVoteResp", "raft/etcd.MsgSnap"}
	for _, of := range []string{"", "raft/etcd.MsgVoteResp", "raft/etcd.MsgAppResp"} {
		d.Model.Moments = append(d.Model.Moments, faults.Moment{Of: sim.Syncing, Name: of}, faults.Moment{Of: sim.Synced, Name: of})
	}
	if v.Choice("reads") == "lease" {
		d.Model.Kinds = slices.DeleteFunc(slices.Clone(d.Model.Kinds), partsClocks)
	}
	if v.Int("drift") > 0 {
		d.Model.Kinds = []faults.Kind{"clock_drift", "isolate", "partition"}
		d.Model.DriftPPM, d.Model.Most, d.Chaos = int64(v.Int("drift")), 12*time.Second, 12*time.Second
	}
	if v.Bool("ring") {
		d.Chaos = linksFail + linksDown
		d.Least, d.Model.Most = d.Chaos, linksDown
	}
	if changesMembers(v) {
		d.Live = nil // the servers that are well may not be a majority of the members
	}
	if open := known(v); len(open) > 0 {
		d.Properties = nil
		for _, name := range open {
			d.Properties = append(d.Properties, scenarios.Declared{Property: name, Promise: scenarios.Open})
		}
	}
	return d
}

func changesMembers(v scenarios.Values) bool {
	return v.Int("spares") > 0 || v.Choice("resize") != "none"
}

// partsClocks names the kinds of faults that part the clocks of two machines, or a process
// from its clock: no lease is sound under them.
func partsClocks(k faults.Kind) bool {
	return faultkind.Is(k, faultkind.Clock) || k == "pause" || k == "slow"
}

// known are the properties that the library does not keep with these parameters. The plans
// in testdata show how.
func known(v scenarios.Values) []string {
	var open []string
	if v.Choice("reads") == "lease" && v.Int("drift") == 0 {
		// A leader without answers steps down after up to two election timeouts; the others
		// may have elected another after one.
		open = append(open, "linearizable", "raft.read-is-current")
	}
	if v.Bool("async") && !v.Bool("votefirst") {
		// A candidate may lead before its own vote is on its disk. If it crashes then, it can
		// lead the same term again, with another log.
		open = append(open, "linearizable", "raft.log-matching", "raft.state-machine-safety", "raft.leader-completeness",
			"raft.commit-on-disk", "raft.match-is-true", "raft.saved-before-said", "panic")
	}
	if v.Bool("ring") && (!v.Bool("prevote") || !v.Bool("checkquorum") || changesMembers(v)) {
		open = append(open, lastingLeader)
	}
	slices.Sort(open)
	return slices.Compact(open)
}
