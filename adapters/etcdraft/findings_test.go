package main

import (
	"os"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
)

// Each plan shows what the library does not keep, and one parameter avoids it.
func TestFindings(t *testing.T) {
	for _, f := range []struct {
		file, property string
		remedy         faults.Param
	}{
		{"elected-twice", "raft.state-machine-safety", faults.Param{Name: "async", Value: "false"}},
		{"elected-twice", "raft.log-matching", faults.Param{Name: "votefirst", Value: "true"}},
		{"stale-lease", "linearizable", faults.Param{Name: "reads", Value: "index"}},
	} {
		t.Run(f.file+" with "+f.remedy.Name+"="+f.remedy.Value, func(t *testing.T) {
			plan := read(t, "testdata/"+f.file+".yaml")
			found := violated(t, plan)
			if !slices.Contains(found, f.property) {
				t.Errorf("violated: %v, want %s among them", found, f.property)
			}
			plan.Params = slices.DeleteFunc(plan.Params, func(p faults.Param) bool { return p.Name == f.remedy.Name })
			plan.Params = append(plan.Params, f.remedy)
			if found := violated(t, plan); len(found) > 0 {
				t.Errorf("violated with %s=%s: %v", f.remedy.Name, f.remedy.Value, found)
			}
		})
	}
}

func read(t *testing.T, file string) faults.Plan {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.Decode(file, text)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func violated(t *testing.T, plan faults.Plan) (names []string) {
	t.Helper()
	run, err := etcdRaft().Run(plan, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range run.Report.Properties {
		if p.IsViolated() {
			names = append(names, p.Name)
		}
	}
	return names
}
