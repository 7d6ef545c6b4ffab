package memberlist

import (
	"testing"

	"distsim/faults"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

func TestMemberlist(t *testing.T) {
	simtest.Run(t, simtest.Config{System: Scenario(), Seeds: 3, Repeat: 1}, nil)
}

func TestClusterStaysSplitWithoutRejoin(t *testing.T) {
	guest.Build(t, "./node") // skips where guests cannot run
	cfg := simtest.Config{System: Scenario(), Params: []faults.Param{{Name: "rejoin", Value: "false"}}}
	for seed := uint64(1); seed <= 50; seed++ {
		if o := simtest.Try(cfg, seed, nil); o.Failed() {
			if o.Findings[0].Property != "members-converge" {
				t.Errorf("want a violation of members-converge, got %v", o)
			}
			return
		}
	}
	t.Error("50 seeds pass")
}
