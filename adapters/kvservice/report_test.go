package kv

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// child runs TestKV in a process of its own, where it may fail.
func child(t *testing.T, dir string, env ...string) (out []byte, failed bool) {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), self, "-test.run=^TestKV$")
	cmd.Dir, cmd.Env = dir, append(append(os.Environ(), "DISTSIM_UNTIMED=1"), env...)
	out, err = cmd.CombinedOutput()
	return out, err != nil
}

// Each of these seeds fails with dozens or hundreds of faults.
func TestAReportHasFewTestedFaults(t *testing.T) {
	tested := regexp.MustCompile(`Tested[^:]*: the (fault|[23] faults) \(!\) (is|are) enough`)
	for bug, seed := range map[string]string{"vote": "1", "sessions": "6", "bootsync": "490"} {
		t.Run(bug, func(t *testing.T) {
			dir := t.TempDir()
			if out, failed := child(t, dir, "BUG="+bug, "SIM_SEED="+seed); !failed || !tested.Match(out) {
				t.Fatalf("want a failure with at most three tested faults, got:\n%s", out)
			}
			small := filepath.Join(dir, "testdata/sim/TestKV/seed-"+seed+"-small.yaml")
			if out, failed := child(t, dir, "BUG="+bug, "SIM_PLAN="+small); !failed {
				t.Errorf("the shrunk plan passes with the bug:\n%s", out)
			}
			plan, err := os.ReadFile(small)
			if err != nil {
				t.Fatal(err)
			}
			plan, _, _ = bytes.Cut(plan, []byte("\nexpect:")) // the same build now gives another trace
			if err := os.WriteFile(small, plan, 0o600); err != nil {
				t.Fatal(err)
			}
			if out, failed := child(t, dir, "SIM_PLAN="+small); failed {
				t.Errorf("the shrunk plan fails without the bug:\n%s", out)
			}
		})
	}
}

// In this plan n3 goes on with n1 for seconds after n2 has missed its snapshot.
const lostSnapshot = `version: 1
scenario: go-test/distsim/adapters/kvservice.TestKV
params: {latency: 2ms, timeout: 300ms, fault_phase: 15s, sync: "70µs"}
seed: 53617
semantics: 8
min_chaos: 1.352579s
faults:
  - partition: {groups: [[n1], [n3]]}
    at: 232.026ms
    for: 145.334ms
  - partition: {groups: [[n2], [n1]]}
    at: 377.363ms
    for: 216.416ms
  - filter: {type: MsgHeartbeat, from: [n1], to: [n3]}
    at: 593.793ms
    for: 588.866ms
  - filter: {type: MsgHeartbeatResp, from: [n2], to: [n1]}
    at: 593.795ms
    for: 588.866ms
  - filter: {type: MsgSnap, from: [n1, n2, n3], to: [n1, n2, n3]}
    at: 644.5ms
    for: 708.079ms
workload: {c1: 6, c2: 20, c3: 40}
`

func TestAStallShowsTheLostSnapshotAndTheLeadersState(t *testing.T) {
	dir := t.TempDir()
	plan := filepath.Join(dir, "lost-small.yaml")
	if err := os.WriteFile(plan, []byte(lostSnapshot), 0o600); err != nil {
		t.Fatal(err)
	}
	out, _ := child(t, dir, "BUG=report", "SIM_PLAN="+plan)
	outline, _, _ := strings.Cut(strings.Join(strings.Fields(string(out)), " "), "Tested")
	for _, want := range []string{"n3's MsgSnap{", "the last new message to n2; n3: Progress[2].State StateProbe→StateSnapshot", "n2: term 1→2"} {
		if !strings.Contains(outline, want) {
			t.Errorf("the outline lacks %q:\n%s", want, outline)
		}
	}
	for _, noise := range []string{"readOnly.acks", "mem.snapshot.Data", "bytes #", "to n1 is lost"} {
		if strings.Contains(outline, noise) {
			t.Errorf("the outline has %q:\n%s", noise, outline)
		}
	}
}
