package protocoltest_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestPageShowsWholeAdaptersOf40Lines(t *testing.T) {
	page := read(t, "../../docs/own-protocol.md")
	code := read(t, "controls_test.go") + read(t, "mutants_test.go")
	for _, path := range []string{"raft_adapter_test.go", "commit_adapter_test.go", "lock_adapter_test.go"} {
		file := read(t, path)
		code += file
		if lines := strings.Count(file, "\n"); lines > 40 {
			t.Errorf("%s has %d lines, want at most 40", path, lines)
		}
		if _, body, ok := strings.Cut(file, "\n)\n\n"); !ok || !strings.Contains(page, body) {
			t.Errorf("the page does not show all of %s", path)
		}
	}
	for _, block := range regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(page, -1) {
		if !strings.Contains(code, block[1]) {
			t.Errorf("the page shows code that no test has:\n%s", block[1])
		}
	}
}
