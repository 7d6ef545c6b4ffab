package tracer_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestDocsListEveryFile covers the packages through which a system call goes.
func TestDocsListEveryFile(t *testing.T) {
	line := regexp.MustCompile(`(?m)^//\t(\w+\.go) +\S`)
	for _, dir := range []string{".", "../tracee", "../system/linux", "../host"} {
		doc := filepath.Join(dir, "doc.go")
		text, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		listed := []string{doc}
		for _, m := range line.FindAllSubmatch(text, -1) {
			listed = append(listed, filepath.Join(dir, string(m[1])))
		}
		files, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is valid
		for _, file := range files {
			if !strings.HasSuffix(file, "_test.go") && !slices.Contains(listed, file) {
				t.Errorf("%s has no line in %s", file, doc)
			}
		}
		for _, file := range listed {
			if !slices.Contains(files, file) {
				t.Errorf("%s lists %s, which does not exist", doc, file)
			}
		}
	}
}
