package isolation

import (
	"errors"
	"testing"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Each broken scenario fails with the anomaly that it is named for, and shrinks to at most three transactions.
func TestSweepAnomalies(t *testing.T) {
	for _, c := range []struct {
		anomaly anomaly
		want    string
	}{{lostUpdate(), "lost-update"}, {fracturedRead(), "G-single"}, {writeSkew(), "G2-item"}} {
		s := c.anomaly.scenarios()[0]
		t.Run(s.Name, func(t *testing.T) {
			failed := 0
			from, to := 1, testlevel.Pick(t, 4, 10, 100)
			for seed := from; seed <= to; seed++ {
				run := scenariotest.MustRun(t, s, scenariotest.Seeded(uint64(seed)), engine.Options{})
				r := resultAt(t, run, c.anomaly.needs)
				if r.Verdict != checker.Violated {
					continue
				}
				failed++
				if r.Anomaly != c.want {
					t.Errorf("seed %d: got %s, want %s", seed, r.Detail, c.want)
				}
				small, err := analysis.Run(s.Subject(), run.Result, analysis.Options{Property: r.Property, Shrink: analysis.FewFaults})
				if err != nil {
					t.Fatal(err)
				}
				if size := small.Search.Size(); size.Operations > 3 {
					t.Errorf("seed %d: shrunk to %v, want at most 3 transactions", seed, size)
				}
			}
			if failed == 0 {
				t.Errorf("none of the seeds %d to %d fails", from, to)
			}
		})
	}
}

func resultAt(t *testing.T, run *engine.Run, level txn.Level) checker.Result {
	t.Helper()
	results, err := judge(run.World, level)
	if err != nil {
		t.Fatal(err)
	}
	return results[0]
}

// The checker's verdict is the hospital's: serializability is violated exactly if some day has no doctor.
func TestWriteSkewMeansNoDoctorOnCall(t *testing.T) {
	for _, s := range writeSkew().scenarios() {
		for seed := uint64(1); seed <= 50; seed++ {
			run := scenariotest.MustRun(t, s, scenariotest.Seeded(seed), engine.Options{})
			off, unattended := map[int]int{}, false
			for _, op := range run.World.History() {
				if op.Outcome == history.OK {
					off[op.ID.N]++
					unattended = unattended || off[op.ID.N] == 2
				}
			}
			if r := resultAt(t, run, txn.Serializable); unattended != (r.Verdict == checker.Violated) {
				t.Errorf("%s, seed %d: a day without a doctor: %v, but serializable: %v", s.Name, seed, unattended, r.Verdict)
			}
		}
	}
}

// Each level keeps its guarantees under faults, and the weaker ones do not keep those of the next.
func TestSweepLevels(t *testing.T) {
	s := underFaults()
	for level, stronger := range map[string]txn.Level{"read-committed": txn.SnapshotIsolation, "snapshot-isolation": txn.Serializable} {
		t.Run(level, func(t *testing.T) {
			try := func(seed int) *engine.Run {
				plan := scenariotest.Seeded(uint64(seed))
				plan.Params = []faults.Param{{Name: "isolation", Value: level}}
				return scenariotest.MustRun(t, s, plan, engine.Options{})
			}
			from, to := sweep.Seeds(t, 10, 1000)
			for seed := from; seed <= to; seed++ {
				for _, p := range try(seed).Result.Properties {
					if p.Verdict != checker.Holds {
						t.Errorf("seed %d: %s: %v, want that it holds", seed, p.Name, p.Verdict)
					}
				}
			}
			weaker := false
			for seed := 1; seed <= 10 && !weaker; seed++ {
				weaker = resultAt(t, try(seed), stronger).Verdict == checker.Violated
			}
			if !weaker {
				t.Errorf("none of the seeds 1 to 10 violates %v", stronger)
			}
		})
	}
}

// The second write is no fault of the store, unless it has another value.
func TestPlanThatWritesAValueTwiceIsRefused(t *testing.T) {
	for second, refused := range map[string]bool{"1": true, "2": false} {
		plan := scenariotest.Seeded(1)
		plan.Workload = &faults.Workload{}
		for i, value := range []string{"1", second} {
			write := ops.Txn{Steps: []ops.Step{{Kind: ops.StepWrite, Key: "x", Value: value}}}
			plan.Workload.Calls = append(plan.Workload.Calls, faults.Call{ID: history.ID{Client: 1, N: i + 1}, Input: write})
		}
		_, err := writeSkew().scenarios()[1].Run(plan, engine.Options{})
		if refused != errors.As(err, new(run.Misuse)) || refused != (err != nil) {
			t.Errorf("writes of 1 and %s: the error is %v", second, err)
		}
	}
}
