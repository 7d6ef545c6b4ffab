package docexamples_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The Go code of a case study is in a test that runs, apart from its indentation.
func TestCodeOfTheCaseStudies(t *testing.T) {
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	read := func(name string) string {
		text, err := os.ReadFile("../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	for page, test := range map[string]string{
		"docs/case-studies/sharding.md":       "internal/dev/docexamples/stores_test.go",
		"docs/case-studies/event-sourcing.md": "nodes/events/endtoend/transcript_test.go",
	} {
		blocks := regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(read(page), -1)
		if len(blocks) == 0 {
			t.Errorf("%s shows no code", page)
		}
		for _, block := range blocks {
			if !strings.Contains(words(read(test)), words(block[1])) {
				t.Errorf("%s shows code that is not in %s:\n%s", page, test, block[1])
			}
		}
	}
}
