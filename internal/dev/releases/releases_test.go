//go:build linux

package releases

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestInstallsOnceForEachVersion(t *testing.T) {
	testlevel.Costly(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	log := filepath.Join(t.TempDir(), "log")
	for _, version := range []string{"1", "2", "1"} {
		r := Recipe{Files: map[string]string{"pins": version}, Command: []string{"sh", "-c", `cp pins installed && cat pins >>"$0"`, log}}
		folder, err := r.Install(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := os.ReadFile(filepath.Join(folder, "installed")); string(got) != version {
			t.Errorf("got the version %q, want %s", got, version)
		}
	}
	if got, _ := os.ReadFile(log); string(got) != "12" {
		t.Errorf("it has installed %q, want 1 and 2", got)
	}
}

func TestFailedInstallationLeavesNothing(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	folder, err := Recipe{Command: []string{"sh", "-c", ": >half; echo no such version >&2; false"}}.Install(t.Context())
	if err == nil || !strings.Contains(err.Error(), "no such version") {
		t.Errorf("got the error %v, want that of the command", err)
	}
	if left, _ := os.ReadDir(filepath.Dir(folder)); len(left) > 0 {
		t.Errorf("it has left %v", left)
	}
}
