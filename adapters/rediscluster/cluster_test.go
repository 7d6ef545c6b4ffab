//go:build linux && amd64

package rediscluster

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// builtSimctl returns the gate's simctl, or else a new one. This module does not require distsim, so it cannot use buildtest.
func builtSimctl(t *testing.T) string {
	if shared := os.Getenv("DISTSIM_SIMCTL"); shared != "" {
		return shared
	}
	simctl := filepath.Join(t.TempDir(), "simctl")
	out, err := exec.Command("go", "build", "-C", "../..", "-ldflags=-w", "-o", simctl, "./cmd/simctl").CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return simctl
}

func TestLostWriteNeedsAFailover(t *testing.T) {
	simctl := builtSimctl(t)
	for _, c := range []struct {
		noFailover string
		exit       int
		says       []string
	}{
		{"no", 1, []string{"FAIL, 1 of ", "(no-lost-item)", "redis1, a primary, is isolated", "takes over as primary", "does not list"}},
		{"yes", 0, []string{"PASS", "1 partition"}},
	} {
		run := exec.Command(simctl, "run", "compose", "--plan", "testdata/lost-write.yaml")
		run.Env = append(os.Environ(), "NO_FAILOVER="+c.noFailover)
		out, err := run.CombinedOutput()
		if run.ProcessState.ExitCode() != c.exit {
			t.Fatalf("NO_FAILOVER=%s: got %v, want exit status %d:\n%s", c.noFailover, err, c.exit, out)
		}
		for _, want := range c.says {
			if !strings.Contains(string(out), want) {
				t.Errorf("NO_FAILOVER=%s: the summary lacks %q:\n%s", c.noFailover, want, out)
			}
		}
	}
}

func TestRecorderIsTheDocumentedOne(t *testing.T) {
	ours, _ := os.ReadFile("history.py")
	original, err := os.ReadFile("../../testdata/recorders/history.py")
	if err != nil || !bytes.Equal(ours, original) {
		t.Errorf("history.py is no copy of testdata/recorders/history.py: %v", err)
	}
}
