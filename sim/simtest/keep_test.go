package simtest

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/plan/planfile"
)

func TestEditedPlansKeepTheirNames(t *testing.T) {
	name := filepath.Join(t.TempDir(), "seed-1")
	plan := faults.Plan{Version: faults.Version, Scenario: "a", Seed: 1, Expect: &faults.Expect{Verdict: "violated", Hash: "0123456789abcdef", Sealed: true}}
	for _, suffix := range []string{".yaml", "-01234567.yaml", "-01234567.2.yaml"} {
		file := name + suffix
		for _, build := range []string{"old", "new"} {
			plan.Expect.Build = build
			if got := free(name, plan); got != file {
				t.Fatalf("the plan of the %s build gets %s, want %s", build, got, file)
			}
			if err := planfile.Write(file, plan); err != nil {
				t.Fatal(err)
			}
		}
		text, _ := os.ReadFile(file)
		if err := os.WriteFile(file, slices.Concat([]byte("# mine\n"), text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReportSparesAForeignPage(t *testing.T) {
	file := filepath.Join(t.TempDir(), "index.html")
	if err := os.WriteFile(file, []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	err := writePage(file, []byte("report"))
	removed := removePage(file)
	if text, _ := os.ReadFile(file); err == nil || removed || string(text) != "mine" {
		t.Errorf("the file has %q, and the error is %v", text, err)
	}
}
