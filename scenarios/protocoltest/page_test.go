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

func TestPageShowsWholeShortAdapters(t *testing.T) {
	page := read(t, "../../docs/protocols.md") + read(t, "../../docs/reference/own-protocol.md")
	code := read(t, "controls_test.go") + read(t, "mutants_test.go") + read(t, "operators_test.go")
	for _, name := range []string{"raft", "commit", "lock", "ownlock"} {
		code += read(t, "../examples/"+name+"_test.go")
	}
	code += shownWhole(t, page, "store_adapter_test.go", 40)
	code += shownWhole(t, page, "set_adapter_test.go", 20)
	for _, name := range []string{"raft", "commit", "lock"} {
		code += shownWhole(t, page, name+"_adapter_test.go", 40)
	}
	for _, name := range []string{"raft", "commit"} {
		code += shownWhole(t, page, "../internal/guestkits/"+name+"_example_test.go", 60)
	}
	for name, mostLines := range map[string]int{"lock": 60, "election": 40, "saga": 65} {
		path := "internal/guestkits/" + name + "_example_test.go"
		readShort(t, "../"+path, mostLines)
		if !strings.Contains(page, path+")") {
			t.Errorf("the page has no link to %s", path)
		}
	}
	for _, block := range regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(page, -1) {
		if !strings.Contains(code, block[1]) {
			t.Errorf("the page shows code that no test has:\n%s", block[1])
		}
	}
}

func readShort(t *testing.T, path string, mostLines int) string {
	file := read(t, path)
	if lines := strings.Count(file, "\n"); lines > mostLines {
		t.Errorf("%s has %d lines, want at most %d", path, lines, mostLines)
	}
	return file
}

// shownWhole returns a file of which the page must show all but the imports.
func shownWhole(t *testing.T, page, path string, mostLines int) string {
	file := readShort(t, path, mostLines)
	if _, body, ok := strings.Cut(file, "\n)\n\n"); !ok || !strings.Contains(page, body) {
		t.Errorf("the page does not show all of %s", path)
	}
	return file
}
