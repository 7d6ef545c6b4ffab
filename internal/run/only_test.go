package run_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// Only this package installs a plan's faults and drives the phases of a run. Tests may, and so
// may package faults.
func TestOnlyRunDrivesRuns(t *testing.T) {
	testlevel.Costly(t)
	drives := regexp.MustCompile(`faults\.Install\(|\.HealAll\(|\.RunCore\(|\.Phase\(`)
	found := 0
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == ".git" || d.Name() == "testdata" || path == "../../faults"):
			return fs.SkipDir
		case filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil || !drives.Match(text) {
			return err
		}
		if found++; filepath.Dir(path) != "../../internal/run" {
			t.Errorf("%s drives a run by itself; call internal/run", path)
		}
		return nil
	})
	if err != nil || found == 0 {
		t.Errorf("found %d files that drive runs, want those of this package; %v", found, err)
	}
}
