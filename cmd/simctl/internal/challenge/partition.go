package challenge

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// notByPartition objects to a lost write unless a partition had kept the two primaries apart when it was acknowledged.
func notByPartition(r *run.Result) string {
	found := violation(r, "acknowledged-writes-kept")
	lost := slices.IndexFunc(r.Operations, func(o history.Op) bool { return strings.HasSuffix(found.Detail, "("+o.ID.String()+")") })
	if lost < 0 { // no server has stepped down
		return "These servers have no disks, so a crash loses writes too. Remove the crashes, and do it with the network."
	}
	loser := found.Nodes[0]
	keeper := copiedFrom(r.Trace, loser, found.Seq)
	if wasCutOff(r.Trace, keeper, loser, r.Operations[lost]) {
		return ""
	}
	return fmt.Sprintf("But no partition had cut off the heartbeats of %v when %v acknowledged the write. Keep both running, and split and heal the network.", keeper, loser)
}

// copiedFrom is the server whose store another has last received before a record.
func copiedFrom(t *sim.Trace, server sim.NodeID, before uint64) sim.NodeID {
	for _, r := range slices.Backward(t.Records()[:before]) {
		if r.Kind == sim.KindDeliver && r.Node == server && t.NameOf(&r.Core) == "primary.Copy" {
			return r.Peer
		}
	}
	return 0
}

// wasCutOff reports whether a partition has cut a heartbeat during an operation, or since the last one that arrived before it.
func wasCutOff(t *sim.Trace, from, to sim.NodeID, op history.Op) bool {
	for _, r := range slices.Backward(t.Records()[:op.Returned]) {
		switch {
		case r.From() != from || r.To() != to || t.NameOf(&r.Core) != "primary.Heartbeat":
		case r.Fate == sim.Cut:
			return true
		case r.Kind == sim.KindDeliver && r.Seq < op.Invoked:
			return false
		}
	}
	return false
}
