package etcd

import (
	"testing"

	"distsim/internal/adaptertest"
)

func TestSweepRepeats(t *testing.T) { adaptertest.Repeats(t, Scenario()) }

func TestSweepKnownBugs(t *testing.T) {
	const revisions = "always: revisions increase"
	for _, bug := range []adaptertest.Bug{
		// https://github.com/etcd-io/etcd/issues/14370: a single member answers before it has synced its log.
		{Plan: "testdata/lost-write.yaml", Property: "linearizable", Fixed: "v3.5.5", Seeds: 100, Set: []string{"members=1", "maintain=false"}},

		// https://github.com/etcd-io/etcd/issues/13766: a periodic commit saves the index of an entry, but not its write.
		{Plan: "testdata/skipped-entry.yaml", Property: revisions, Fixed: "v3.5.3", Seeds: 100, Set: []string{"members=3", "maintain=false"}},

		// https://github.com/etcd-io/etcd/pull/14685: defragmenting saves writes, but not the index of their entries.
		{Plan: "testdata/repeated-entry.yaml", Property: revisions, Fixed: "v3.5.6", Seeds: 100, Set: []string{"members=3", "maintain=true"}},
	} {
		t.Run(bug.Plan, func(t *testing.T) { bug.Check(t, Scenario()) })
	}
}
