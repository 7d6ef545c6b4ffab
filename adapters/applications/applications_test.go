package applications

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The release check runs them. The results count only as long as each test stays as small as the record says.
func TestEachTestIsAProbeAndAFewLines(t *testing.T) {
	const mostLines = 15
	record, err := os.ReadFile("../../testdata/results/applications.md")
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob("*/compose.sim.yaml")
	if len(files) == 0 {
		t.Fatal("found no application")
	}
	second, _ := filepath.Glob("*/second/compose.sim.yaml")
	for _, file := range append(files, second...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if lines := bytes.Count(text, []byte("\n")); lines > mostLines || !bytes.Contains(text, []byte("role: probe")) {
			t.Errorf("%s has %d lines; want a probe, and at most %d", file, lines, mostLines)
		}
		if name, _, _ := strings.Cut(filepath.ToSlash(file), "/"); !bytes.Contains(record, []byte("adapters/applications/"+name+")")) {
			t.Errorf("the record has no row for %s", name)
		}
	}
}
