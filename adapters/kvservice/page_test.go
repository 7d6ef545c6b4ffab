package kv

import (
	"os"
	"regexp"
	"slices"
	"testing"
)

// Each Go block of docs/library.md is an excerpt of one file of this module. A line "// …" stands for any lines.
func TestCodeOfThePage(t *testing.T) {
	read := func(path string) string {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	files := []string{read("server.go"), read("wal.go"), read("kv_test.go")}
	blocks := regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(read("../../docs/library.md"), -1)
	if len(blocks) == 0 {
		t.Fatal("the page shows no code")
	}
	gap := regexp.MustCompile(`\t*// …\n`)
	for _, block := range blocks {
		excerpt := regexp.MustCompile("(?m)^" + gap.ReplaceAllLiteralString(regexp.QuoteMeta(block[1]), `(.*\n)+`))
		if !slices.ContainsFunc(files, excerpt.MatchString) {
			t.Errorf("the page shows code that is not there:\n%s", block[1])
		}
	}
}
