package zookeeper

import (
	"testing"

	"distsim/internal/dev/adaptertest"
	"distsim/internal/dev/testlevel"
)

const (
	expensive   = "each run boots three JVMs"
	consistency = "strict-serializable"
	rejected    = "rejected writes"
)

func TestSweepPausedHolder(t *testing.T) {
	adaptertest.Demos(t, Lock(), []adaptertest.Demo{
		{Plan: "paused-holder", Violates: []string{"no-stale-write"}},
		{Plan: "paused-holder", Set: "fencing=true", Count: rejected, Min: 1, Max: 1},
	})
}

func TestSweepTwoHolders(t *testing.T) {
	testlevel.ReleaseOnly(t, expensive)
	adaptertest.Demos(t, Lock(), []adaptertest.Demo{
		{Plan: "cut-off-holder", Violates: []string{"no-stale-write", "one-holder"}},
		{Plan: "cut-off-holder", Set: "heed=true"},
		{Plan: "no-wait", Violates: []string{"one-holder"}},
		{Plan: "no-wait", Set: "wait=true"},
	})
}

func TestSweepUnsafeOptions(t *testing.T) {
	testlevel.ReleaseOnly(t, expensive)
	adaptertest.Demos(t, Ensemble(), []adaptertest.Demo{
		{Plan: "stale-read", Violates: []string{consistency}},
		{Plan: "stale-read", Set: "reads=write"},
		{Plan: "unsynced-log", Violates: []string{consistency}},
		{Plan: "unsynced-log", Set: "force-sync=true"},
	})
}

// The plans are staged from the reports. Hunts of so few seeds do not find these bugs.
func TestSweepKnownBugs(t *testing.T) {
	testlevel.ReleaseOnly(t, "fetches old releases, and "+expensive)
	for _, bug := range []adaptertest.Bug{
		// https://issues.apache.org/jira/browse/ZOOKEEPER-4785: a follower saves the new epoch before the transactions that it lacks.
		{Plan: "testdata/epoch-before-log.yaml", Property: consistency, Fixed: "3.9.2", Seeds: 6},

		// https://issues.apache.org/jira/browse/ZOOKEEPER-2332: a member does not start with an empty log.
		{Plan: "testdata/empty-log.yaml", Property: "starts", Fixed: "3.9.3", Seeds: 6},

		// https://issues.apache.org/jira/browse/ZOOKEEPER-4925: a leader passes on a log with a hole.
		{Plan: "testdata/hole-in-committed-log.yaml", Property: consistency, Fixed: "3.9.4", Seeds: 6},

		// https://issues.apache.org/jira/browse/ZOOKEEPER-2354: a member does not start with transactions of a later epoch than its own.
		{Plan: "testdata/stale-epoch.yaml", Property: "starts"},

		// A member does not sync the log that it has recovered, so a later power loss leaves a hole.
		{Plan: "testdata/recovered-log-not-synced.yaml", Property: "starts"},
	} {
		t.Run(bug.Plan, func(t *testing.T) { bug.Check(t, Ensemble()) })
	}
	adaptertest.Demos(t, Ensemble(), []adaptertest.Demo{{Plan: "stale-epoch", Set: "repair=true"}})
}

func TestSweepRepeats(t *testing.T) {
	testlevel.ReleaseOnly(t, expensive)
	adaptertest.RepeatsSeeds(t, Ensemble(), 10, 1)
	adaptertest.RepeatsSeeds(t, Lock(), 10, 1)
}
