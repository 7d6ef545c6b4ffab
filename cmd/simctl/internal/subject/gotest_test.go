package subject

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestPackageAboveAPlan(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"p[1]/a_test.go": {}, "untested/a.go": {}}); err != nil {
		t.Fatal(err)
	}
	for plan, want := range map[string]string{
		"p[1]/testdata/sim/TestA/seed-1.yaml":     filepath.Join(dir, "p[1]"),
		"p[1]/seed-1.yaml":                        "",
		"untested/testdata/sim/TestA/seed-1.yaml": "",
	} {
		if got := packageAbove(filepath.Join(dir, plan)); got != want {
			t.Errorf("%s: got %q, want %q", plan, got, want)
		}
	}
}
