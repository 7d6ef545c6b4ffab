package subject

import (
	"fmt"
	"strings"
	"testing"

	"distsim/checker/recorded"
	"distsim/cmd/simctl/internal/export"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/remote"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// histories is a run in each format of histories.
func histories(r *run.Result) string {
	var all strings.Builder
	fmt.Fprintln(&all, recorded.Write(&all, r.Operations))
	for _, f := range append(export.Formats(), export.JepsenKey("k1")) {
		if f.Values || f.Name == "porcupine" {
			fmt.Fprintln(&all, f.Write(&all, &export.Run{Result: r}))
		}
	}
	return all.String()
}

// The test starts itself as the other process.
func TestHistoriesOfAnotherProcessAreExportedAlike(t *testing.T) {
	testlevel.Costly(t)
	here := func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		s, _ := scenarios.Find(scenarios.All(), plan.Scenario)
		return s.Subject().Run(plan, opt)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if this, _ := remote.Serves(t.Name()); this {
		decode := func(data []byte) (faults.Plan, error) { return planfile.Decode("plan", data) }
		must((&remote.Server{Connections: 1, Decode: decode, Subject: reduce.Subject{Run: here}}).Serve())
		return
	}
	host, err := remote.Start(t.Context(), "", ".", t.Name())
	must(err)
	defer host.Close()
	for _, name := range []string{"figure-8", "kv-siblings", "kv-crdt", "3pc", "mvcc-write-skew", "lock-skew", "snowflake-naive"} {
		plan := faults.Plan{Version: faults.Version, Scenario: name, Seed: 1}
		want, err := here(plan, run.Options{Records: true})
		must(err)
		got, err := host.Run(plan, run.Options{Records: true})
		must(err)
		must(host.FetchValues(got, exportedTypes...))
		lines := strings.Split(histories(got), "\n")
		for i, line := range strings.Split(histories(want), "\n") {
			if lines[i] != line {
				t.Errorf("%s, line %d: got %.300s, want %.300s", name, i+1, lines[i], line)
				break
			}
		}
	}
}
