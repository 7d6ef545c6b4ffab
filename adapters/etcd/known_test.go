package etcd

import (
	"testing"

	"distsim/sim/simtest"
	"distsim/sim/simtest/sweep"
)

// TestSweepKnownBugs runs the workload and faults of TestEtcd on releases before and after a fix.
func TestSweepKnownBugs(t *testing.T) {
	if !sweep.On() || sweep.Sampled() {
		t.Skip("builds old releases, which takes minutes: set DISTSIM_SWEEP=1, and not DISTSIM_SAMPLE")
	}
	const seeds = 100
	for _, bug := range []struct {
		name, broken, fixed, property string
		members                       int
	}{
		// https://github.com/etcd-io/etcd/issues/14370: a single member answers before it has synced its log.
		{"lost write", "v3.5.4", "v3.5.5", "linearizable", 1},
	} {
		t.Run(bug.name, func(t *testing.T) {
			if o := firstFailure(t, bug.broken, bug.members, seeds); o == nil {
				t.Errorf("%s passes %d seeds; want a violation of %s", bug.broken, seeds, bug.property)
			} else if o.Findings[0].Property != bug.property {
				t.Errorf("%s: want a violation of %s, got:\n%v", bug.broken, bug.property, o)
			}
			if o := firstFailure(t, bug.fixed, bug.members, seeds); o != nil {
				t.Errorf("%s has the fix, but fails:\n%v", bug.fixed, o)
			}
		})
	}
}

// firstFailure returns nil if all seeds pass.
func firstFailure(t *testing.T, version string, members int, seeds uint64) *simtest.Outcome {
	cfg, build := config(), cluster(etcd(t, version), members)
	for seed := range seeds {
		if o := simtest.Try(cfg, seed+1, build); o.Failed() {
			t.Logf("%s fails with seed %d", version, seed+1)
			return o
		}
	}
	return nil
}
