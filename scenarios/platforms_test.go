package scenarios

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// read is a file of the module, by its path.
func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("..", path))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// compared lists the patterns of test names in .ci/platforms, and the folders in which it
// runs those tests.
func compared(t *testing.T) (tests []*regexp.Regexp, dirs []string) {
	script := read(t, ".ci/platforms")
	list := func(name string) []string {
		m := regexp.MustCompile(`(?ms)^` + name + `=\((.*?)\)$`).FindStringSubmatch(script)
		if m == nil {
			t.Fatalf(".ci/platforms has no list called %s", name)
		}
		return strings.Fields(regexp.MustCompile(`#.*|'`).ReplaceAllString(m[1], ""))
	}
	for _, name := range list("tests") {
		tests = append(tests, regexp.MustCompile("^"+name+"$"))
	}
	for _, pattern := range list("packages") {
		dirs = append(dirs, folders(t, pattern)...)
	}
	return tests, dirs
}

// folders lists what a pattern of packages, such as ./sim or ./nodes/..., means.
func folders(t *testing.T, pattern string) []string {
	root, deep := strings.CutSuffix(pattern, "/...")
	if !deep {
		return []string{root}
	}
	var out []string
	err := fs.WalkDir(os.DirFS(".."), strings.TrimPrefix(root, "./"), func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			out = append(out, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// source is the text of a folder's tests, and funcs the code of each of them.
func source(t *testing.T, dir string) (text string, funcs map[string]string) {
	files, err := filepath.Glob(filepath.Join("..", dir, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		text += read(t, strings.TrimPrefix(filepath.ToSlash(file), "../"))
	}
	funcs = map[string]string{}
	for _, f := range strings.Split(text, "\nfunc ")[1:] {
		if name, _, ok := strings.Cut(f, "(t *testing.T)"); ok && strings.HasPrefix(name, "Test") {
			funcs[name] = f
		}
	}
	return text, funcs
}

// Every name in .ci/platforms is that of some test, and what a package of nodes or faults
// compares with golden files is compared on other processors, too.
func TestPlatformsCompareWhatThereIs(t *testing.T) {
	tests, dirs := compared(t)
	found := map[*regexp.Regexp]bool{}
	matches := func(name string) bool {
		i := slices.IndexFunc(tests, func(r *regexp.Regexp) bool { return r.MatchString(name) })
		if i >= 0 {
			found[tests[i]] = true
		}
		return i >= 0
	}
	for _, dir := range dirs {
		text, funcs := source(t, dir)
		some := false
		for name, code := range funcs {
			is := matches(name)
			some = some || is
			if tells := regexp.MustCompile(`\bwant(Story|Strikes)\(`); tells.MatchString(code) && !is {
				t.Errorf("%s in %s tells stories, and .ci/platforms does not compare it: name it TestStoriesOf…", name, dir)
			}
		}
		if strings.Contains(text, "golden.Compare(") && !some {
			t.Errorf("%s compares golden files, and .ci/platforms runs none of its tests: call the one that does Test…Transcripts", dir)
		}
	}
	for _, r := range tests {
		if !found[r] {
			t.Errorf(".ci/platforms compares %v, and none of its packages has such a test", r)
		}
	}
}

// The table of golden runs names only tests that .ci/platforms compares.
func TestTheDeterminismPageIsUpToDate(t *testing.T) {
	const path = "CONTRIBUTING.md"
	_, golden, _ := strings.Cut(read(t, path), "### Golden runs")
	golden, _, found := strings.Cut(golden, "lists all tests that run on every platform")
	names := regexp.MustCompile("`(Test\\w+)`").FindAllStringSubmatch(golden, -1)
	if !found || len(names) == 0 {
		t.Fatalf("%s names no tests", path)
	}
	tests, _ := compared(t)
	for _, name := range names {
		if !slices.ContainsFunc(tests, func(r *regexp.Regexp) bool { return r.MatchString(name[1]) }) {
			t.Errorf("%s names %s, which .ci/platforms does not compare", path, name[1])
		}
	}
}
