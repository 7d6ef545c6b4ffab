package zoo

import (
	"os"
	"path/filepath"
	"testing"
)

func TestKeepSparesAnEditedPlan(t *testing.T) {
	dir := t.TempDir()
	mine := filepath.Join(dir, "bug-1.yaml")
	if err := os.WriteFile(mine, []byte("seed: 1 # mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	h := &Hunt{Failure: &Failure{Seed: 1}, plan: []byte("found")}
	err := (&tour{Visit: &Visit{Out: dir}}).keep(&Patch{Name: "bug"}, h)
	if text, _ := os.ReadFile(mine); err != nil || string(text) != "seed: 1 # mine" || filepath.Base(h.Failure.Artifact) != "bug-1.2.yaml" {
		t.Errorf("the edited plan is now %q, the new one is %s, and the error is %v", text, h.Failure.Artifact, err)
	}
}
