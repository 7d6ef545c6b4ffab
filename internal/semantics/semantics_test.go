package semantics

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const root = "../.."

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// ruleNames lists the rules that rules.go describes.
func ruleNames(t *testing.T) (names []string) {
	t.Helper()
	source := read(t, "rules.go")
	entry := regexp.MustCompile(`// (\w+): (.+)\n\t// +- before: (.+)\n\t// +- since: (.+)\n\t(\w+) Rule = (\d+)\n`)
	for _, m := range entry.FindAllStringSubmatch(source, -1) {
		version, _ := strconv.Atoi(m[6])
		if m[1] != m[5] || version <= First || version > Current {
			t.Errorf("%s has the comment of %s and version %d; want its own, and %d to %d", m[5], m[1], version, First+1, Current)
		}
		names = append(names, m[5])
	}
	if declared := strings.Count(source, " = "); declared != len(names) {
		t.Fatalf("rules.go declares %d rules, but describes %d with a subject, before and since", declared, len(names))
	}
	return names
}

// otherSources has the Go files of all other packages, by their paths.
var otherSources = sync.OnceValues(func() (map[string]string, error) {
	files := map[string]string{}
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name := d.Name(); d.IsDir() && (name == ".git" || name == "testdata" || name == "semantics") {
			return fs.SkipDir
		}
		if d.IsDir() || filepath.Ext(path) != ".go" {
			return nil
		}
		text, err := os.ReadFile(path)
		files[path] = string(text)
		return err
	})
	return files, err
})

// matches finds a pattern in the tests of other packages, or in the rest of their code. It maps each match to a file that has it.
func matches(t *testing.T, pattern *regexp.Regexp, inTests bool) map[string]string {
	t.Helper()
	files, err := otherSources()
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]string{}
	for path, text := range files {
		relevant := strings.Contains(text, "emantics") || strings.Contains(text, ".Version()")
		if relevant && strings.HasSuffix(path, "_test.go") == inTests {
			for _, match := range pattern.FindAllString(text, -1) {
				found[match] = path
			}
		}
	}
	return found
}

func TestARuleAppliesFromItsVersionOn(t *testing.T) {
	for version, want := range map[int][2]bool{0: {false, false}, 1: {false, false}, 2: {true, false}, 3: {true, true}} {
		rules := Of(version)
		if got := [2]bool{rules.Has(TimeWait), rules.Has(Linger)}; got != want || rules.Version() != max(version, 1) {
			t.Errorf("Of(%d) is version %d, with TimeWait and Linger %v; want %v", version, rules.Version(), got, want)
		}
	}
	if (Rules{}) != Of(Current) {
		t.Error("the zero Rules are not the current ones")
	}
}

func TestManualNamesTheCurrentVersion(t *testing.T) {
	if want := fmt.Sprintf("`semantics: %d`", Current); !strings.Contains(read(t, root+"/docs/reference/plans.md"), want) {
		t.Errorf("docs/reference/plans.md does not recommend %s", want)
	}
}

func TestEachRuleIsUsedAndTestedOnBothSides(t *testing.T) {
	used := matches(t, regexp.MustCompile(`semantics\.\w+`), false)
	tested := matches(t, regexp.MustCompile(`semantics\.\w+\.(Before|Since)\(\)|Sides\(t, semantics\.\w+`), true)
	for _, name := range ruleNames(t) {
		rule := "semantics." + name
		if used[rule] == "" {
			t.Errorf("no code asks for %s", rule)
		}
		if tested["Sides(t, "+rule] == "" && (tested[rule+".Before()"] == "" || tested[rule+".Since()"] == "") {
			t.Errorf("no test has both sides of %s; use semanticstest.Sides, or its methods Before and Since", rule)
		}
	}
}

// comparison matches code that compares a version. Whether a plan names one at all is no such comparison.
var comparison = regexp.MustCompile(`([sS]emantics|[rR]ules(\(\))?\.Version\(\)) ([<>]=? |[=!]= [^0])|([<>]=?|[=!]=) \S*(Semantics|semantics\.[A-Z])`)

func TestNoOtherPackageComparesVersions(t *testing.T) {
	for _, code := range []string{"p.Semantics >= 3", "p.Rules().Version() == 1", "v > faults.Semantics", "v == semantics.First"} {
		if !comparison.MatchString(code) {
			t.Errorf("the search would miss %s", code)
		}
	}
	for code, file := range matches(t, comparison, false) {
		t.Errorf("%s has %q; name the rule in rules.go, and ask for it with Rules.Has", file, code)
	}
}
