package kv

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
