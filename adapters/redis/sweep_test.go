package redis

import (
	"testing"

	"distsim/internal/dev/adaptertest"
)

func TestSweepRepeats(t *testing.T) { adaptertest.RepeatsSeeds(t, oneServer(durable), 500, 3) }

func TestSweepSentinel(t *testing.T) {
	both := []string{"no-lost-item", "no-split-brain"}
	adaptertest.Demos(t, Sentinel(), []adaptertest.Demo{
		{Plan: "split-brain", Violates: both, Count: "lost writes", Min: 85, Max: 105},
		{Plan: "split-brain", Set: "min-replicas=1", Violates: both, Count: "lost writes", Min: 10, Max: 45},
		{Plan: "split-brain", NoFaults: true, Count: "lost writes"},
	})
}

func TestSweepRedlock(t *testing.T) {
	const rejected = "rejected writes"
	demos := []adaptertest.Demo{
		{Plan: "delayed-restart"},
		{Plan: "paused-holder", NoFaults: true},
		{Plan: "late-write", Violates: []string{"no-stale-write"}},
		{Plan: "late-write", Set: "fencing=true"},
	}
	for _, plan := range []string{"paused-holder", "clock-step", "quick-restart"} {
		demos = append(demos,
			adaptertest.Demo{Plan: plan, Violates: []string{"no-stale-write", "one-holder"}},
			adaptertest.Demo{Plan: plan, Set: "fencing=true", Violates: []string{"one-holder"}, Count: rejected, Min: 1, Max: 1})
	}
	adaptertest.Demos(t, Redlock(), demos)
}
