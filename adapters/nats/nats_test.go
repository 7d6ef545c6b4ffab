package nats

import (
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func TestJetStream(t *testing.T) {
	simtest.Run(t, simtest.Config{System: Scenario(), Seeds: 3, Repeat: 1}, nil)
}

func TestPowerLossNeedsSyncAlways(t *testing.T) {
	guest.Build(t, "distsim/adapters/nats/client") // skips where guests cannot run
	for sync, want := range map[string]string{"2m": "violated", "always": "holds"} {
		plan, err := planfile.Read("testdata/power-loss.yaml")
		if err != nil {
			t.Fatal(err)
		}
		plan.Params = append(plan.Params, faults.Param{Name: "sync", Value: sync}) // the last one counts
		r, err := Scenario().Run(plan, scenarios.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Report.Verdict; got != want {
			t.Errorf("sync_interval %s: verdict %s, want %s: %+v", sync, got, want, r.Report.Properties)
		}
	}
}

func TestChecker(t *testing.T) {
	publish := func(at uint64, message string, sequence int) history.Op {
		return history.Op{Input: ops.LogAppend{Record: message}, Output: sequence, Outcome: history.OK, Invoked: at, Returned: at + 5}
	}
	inDoubt := func(at uint64, message string) history.Op {
		return history.Op{Input: ops.LogAppend{Record: message}, Outcome: history.Unknown, Invoked: at}
	}
	read := func(at uint64, messages ...string) history.Op {
		return history.Op{Input: ops.LogRead{}, Output: messages, Outcome: history.OK, Invoked: at, Returned: at + 5}
	}
	for _, c := range []struct {
		name, anomaly string
		history       []history.Op
	}{
		{"concurrent publishes", "", []history.Op{publish(10, "a", 2), publish(11, "b", 1), read(20, "b", "a")}},
		{"lagging replica", "", []history.Op{publish(10, "a", 1), publish(20, "b", 2), read(30, "a")}},
		{"late effect", "", []history.Op{inDoubt(10, "a"), publish(20, "b", 1), read(30, "b", "a")}},
		{"unused numbers", "", []history.Op{publish(10, "a", 3), read(20, "", "", "a")}},
		{"number reused", "lost message", []history.Op{publish(10, "a", 1), publish(20, "b", 1)}},
		{"gap", "lost message", []history.Op{publish(10, "a", 1), publish(20, "b", 2), read(30, "", "b")}},
		{"replicas differ", "lost message", []history.Op{inDoubt(10, "a"), inDoubt(11, "b"), read(20, "a"), read(30, "b")}},
		{"stored twice", "", []history.Op{publish(10, "a", 1), read(20, "a", "a")}},
		{"numbers decrease", "reordered message", []history.Op{publish(10, "a", 2), publish(20, "b", 1)}},
		{"early effect", "reordered message", []history.Op{publish(10, "a", 2), inDoubt(20, "b"), read(30, "b", "a")}},
	} {
		if got := linearizable(c.history); got.Anomaly != c.anomaly || (got.Verdict == checker.Holds) != (c.anomaly == "") {
			t.Errorf("%s: got %v, %q (%s), want anomaly %q", c.name, got.Verdict, got.Anomaly, got.Detail, c.anomaly)
		}
	}
}
