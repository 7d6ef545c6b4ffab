package lab

import (
	"os"
	"path/filepath"
	"testing"
)

func TestKeepFailureSparesAnEditedPlan(t *testing.T) {
	temp, dir := t.TempDir(), t.TempDir()
	for file, text := range map[string]string{
		filepath.Join(temp, "seed-1.yaml"): "found", filepath.Join(temp, "seed-1-small.yaml"): "original: seed-1.yaml", filepath.Join(dir, "seed-1.yaml"): "mine",
	} {
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	renamed, err := keepFailure(temp, dir, "seed-1.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"seed-1.yaml": "mine", renamed.Replace("seed-1.yaml"): "found", "seed-1-small.yaml": "original: seed-1.2.yaml"} {
		if got, _ := os.ReadFile(filepath.Join(dir, name)); string(got) != want {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
}
