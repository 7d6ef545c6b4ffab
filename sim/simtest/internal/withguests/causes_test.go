//go:build linux && (amd64 || arm64)

package withguests

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// Workers that get stuck in different ways fail the same audit.
func TestCausesOfStuckWorkers(t *testing.T) {
	later := brokerIsKilled
	later.At -= sim.Time(1100 * time.Millisecond)
	for worker, want := range map[string]string{
		"quitter": "audit: no longer sends POP, and no longer runs withguests.consumeUntilError",
		"waiter":  "audit: no longer sends POP, and waits for a value from a channel in withguests.awaitWakeUp",
	} {
		alone := stuckRun(t, stuckSystem(nil, broker.Node(""), consumer.Node(worker)), "audit", brokerIsKilled)
		third := stuckRun(t, stuckSystem(nil, broker.Node(""), consumer.Node("careful"), consumer.Node(worker)), "audit", later)
		for _, got := range [][]cause.Cause{cause.Of(alone, alone.Stories()), cause.Of(third, third.Stories())} {
			if len(got) != 1 || got[0].Released != want || got[0].Narrow != cause.First(alone, "audit") {
				t.Errorf("%s: got the causes %v, want %s", worker, got, want)
			}
		}
	}
}

// The runs of a search are brief, and take no snapshots.
func TestASearchKeepsTheCauseOfAStuckWorker(t *testing.T) {
	system := stuckSystem(nil, broker.Node(""), consumer.Node("member"))
	failed := stuckRun(t, system, "audit", brokerIsKilled)
	for name, want := range map[string]checker.Verdict{cause.First(failed, "audit"): checker.Stalled, "audit: another": checker.Unknown} {
		s, _ := cause.Only(reduce.Subject{Run: system.Run}, failed, "audit", name)
		r, err := s.Run(failed.Plan, run.Options{Brief: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Findings[0].Verdict; got != want {
			t.Errorf("a search for %q sees the verdict %v, want %v", name, got, want)
		}
	}
}
