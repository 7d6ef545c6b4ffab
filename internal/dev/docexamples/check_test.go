package docexamples

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

// untested returns the blocks that the tests of no package run. A test may have other code where a block has an empty line.
func untested(t *testing.T, tree fs.FS) []block {
	s, err := readSources(tree)
	if err != nil || len(s.blocks) == 0 {
		t.Fatalf("found %d blocks, error %v", len(s.blocks), err)
	}
	for _, files := range s.tests {
		code, err := runningCode(tree, files)
		if err != nil {
			t.Fatal(err)
		}
		missing := func(part string) bool { return !strings.Contains(code, tokens([]byte(part))) }
		s.blocks = slices.DeleteFunc(s.blocks, func(b block) bool {
			return !slices.ContainsFunc(strings.Split(b.code, "\n\n"), missing)
		})
	}
	return s.blocks
}

func TestEveryBlockOfGoDocRuns(t *testing.T) {
	testlevel.Costly(t)
	for _, b := range untested(t, os.DirFS("../../..")) {
		t.Errorf("%s shows code that no test runs; add it to an Example with an output, or to a test here:\n%s", b.file, b.code)
	}
}

func TestCodeOfThePageOnCheckers(t *testing.T) {
	const page, examples = "docs/reference/checkers.md", "checkerspage_test.go"
	text, err := os.ReadFile("../../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	code, err := runningCode(os.DirFS("."), []string{examples})
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllSubmatch(text, -1)
	if len(blocks) == 0 {
		t.Errorf("%s shows no code", page)
	}
	for _, b := range blocks {
		if !strings.Contains(code, tokens(b[1])) {
			t.Errorf("%s shows code that %s does not run:\n%s", page, examples, b[1])
		}
	}
}

func TestOnlyCodeThatRunsCounts(t *testing.T) {
	const documented = "package p\n\n// F is called so:\n//\n//\tp.F(1)\n//\n// It returns:\n//\n//\t0  on success\nfunc F(int) int\n"
	for test, want := range map[string]int{
		"func TestF() { p.F( 1 ) }":               0,
		"func TestF() { f() }; func f() {p.F(1)}": 0,
		"func Example() {\np.F(1)\n// Output:\n}": 0,
		"func Example() { p.F(1) }":               1,
		"func TestF() { p.F(12) }":                1,
		"func TestF() { /* p.F(1) */ }":           1,
		"func TestF() { print(`p.F(1)`) }":        1,
		"func TestF() {}; func unused() {p.F(1)}": 1,
	} {
		tree := fstest.MapFS{"p/p.go": {Data: []byte(documented)}, "p/p_test.go": {Data: []byte("package p_test\n" + test)}}
		if got := len(untested(t, tree)); got != want {
			t.Errorf("%s: got %d untested blocks, want %d", test, got, want)
		}
	}
}
