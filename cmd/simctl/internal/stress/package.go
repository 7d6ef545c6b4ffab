package stress

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/internal/child"
	"distsim/internal/guests/suite"
	"distsim/sim/run"

	_ "distsim/sim/guest/testbinary" // sets suite.Build
)

// A Package is one whose tests have been compiled as a guest.
type Package struct {
	ImportPath string
	Timeout    time.Duration // of a run, in virtual time

	from    string // where the go command runs
	source  source
	binary  suite.Binary
	process suite.Process // without arguments
	counts  sync.Map      // see countLines
}

// source is what go list says about a package.
type source struct {
	ImportPath, Dir           string
	GoFiles                   []string
	TestGoFiles, XTestGoFiles []string
	Module                    struct{ Path, Version, Dir string }
}

// Open compiles the tests of a package, which is named as the go command in the folder from takes it.
func Open(ctx context.Context, from, name string, timeout time.Duration) (*Package, error) {
	src, err := find(ctx, from, name)
	if err != nil {
		return nil, err
	}
	p := &Package{ImportPath: src.ImportPath, Timeout: timeout, from: from, source: src}
	dir := path.Join("/src", src.ImportPath)
	p.process = suite.Process{
		Name: path.Base(src.ImportPath) + ".test", Env: []string{"HOME=/root", "PWD=" + dir}, Timeout: timeout,
		Dir: dir, Dirs: []string{"/root", dir}, Files: map[string]string{},
	}
	if err := copyTestdata(src.Dir, &p.process); err != nil {
		return nil, err
	}
	if p.binary, err = suite.Build(suite.Target{Dir: from, Package: src.ImportPath}); err != nil {
		return nil, fmt.Errorf("cannot build the tests of %s: %w", name, err)
	}
	return p, nil
}

func find(ctx context.Context, from, name string) (src source, err error) {
	out, err := child.Go(ctx, from, nil, "list", "-find", "-json=ImportPath,Dir,GoFiles,TestGoFiles,XTestGoFiles,Module", "--", name)
	if err != nil {
		return src, err
	}
	all := json.NewDecoder(strings.NewReader(out))
	switch err := all.Decode(&src); {
	case errors.Is(err, io.EOF):
		return src, fmt.Errorf("%s matches no package; name one, such as ./store", name)
	case err != nil:
		return src, fmt.Errorf("go list: %w", err)
	case all.More():
		return src, fmt.Errorf("%s matches several packages; name one, such as %s", name, src.ImportPath)
	case src.ImportPath == "command-line-arguments":
		return src, fmt.Errorf("%s is a file; name its folder, and select tests with --run", name)
	case len(src.TestGoFiles)+len(src.XTestGoFiles) == 0:
		return src, fmt.Errorf("%s has no test files", name)
	}
	return src, nil
}

// A Test is a top-level test, example or fuzz target.
type Test struct {
	Name     string
	Subtests string // the rest of a pattern, from its first slash on; "": all
}

// Pattern selects the test in go test -run.
func (t Test) Pattern() string { return "^" + t.Name + "$" + t.Subtests }

// NoSubtest is the error for a pattern that has selected none of the subtests.
func NoSubtest(t Test) error {
	return fmt.Errorf("no subtest matches %q; 'go test -v' shows their names", strings.TrimPrefix(t.Subtests, "/"))
}

// A Filter is a pattern as go test -run takes it.
type Filter struct {
	top      *regexp.Regexp
	subtests string
}

// ParseFilter reads a pattern; "" selects all tests.
func ParseFilter(pattern string) (Filter, error) {
	cut := firstOutsideBrackets(pattern, '/')
	if cut < len(pattern) && firstOutsideBrackets(pattern, '|') < len(pattern) {
		return Filter{}, errors.New("with subtests, put alternatives in parentheses, as in '(TestA|TestB)/small'")
	}
	if _, err := regexp.Compile(pattern[cut:]); err != nil {
		return Filter{}, err
	}
	top, err := regexp.Compile(pattern[:cut])
	return Filter{top, pattern[cut:]}, err
}

// firstOutsideBrackets returns the index of a character in a regular expression, or its length.
func firstOutsideBrackets(pattern string, wanted byte) int {
	groups, inClass := 0, false
	for i := 0; i < len(pattern); i++ {
		switch c := pattern[i]; {
		case c == '\\':
			i++
		case c == '[' || c == ']':
			inClass = c == '['
		case inClass:
		case c == '(':
			groups++
		case c == ')':
			groups--
		case c == wanted && groups == 0:
			return i
		}
	}
	return len(pattern)
}

var testName = regexp.MustCompile(`^(Test|Example|Fuzz)[\pL\pN_]*$`)

// Tests asks the binary for its tests, and returns those that a filter selects: at least one.
func (p *Package) Tests(f Filter) ([]Test, error) {
	process := p.process
	process.Args = []string{"-test.list=."}
	o, err := p.execute(p.binary, process, Attempt{Seed: 1}, run.Options{})
	if err != nil {
		return nil, err
	}
	if o.Kind != "" {
		return nil, fmt.Errorf("the tests of %s cannot start in a guest, because TestMain or an init function fails: %s\n%s",
			p.ImportPath, o.Summary, strings.Join(slices.Concat(tail(o.Output, 20), o.unsupported), "\n"))
	}
	if !slices.ContainsFunc(o.Output, testName.MatchString) {
		return nil, p.noTests(o.Output)
	}
	var tests []Test
	for _, line := range o.Output {
		if testName.MatchString(line) && f.top.MatchString(line) {
			tests = append(tests, Test{line, f.subtests})
		}
	}
	if len(tests) == 0 {
		return nil, fmt.Errorf("no test of %s matches %q; 'go test -list .' shows them all", p.ImportPath, f.top)
	}
	return tests, nil
}

// noTests explains a list without tests.
func (p *Package) noTests(output []string) error {
	if p.codeOf(Test{Name: "TestMain"}) == "" {
		return fmt.Errorf("%s has no tests, examples with output or fuzz targets", p.ImportPath)
	}
	const text = "%s has no tests, or its TestMain does not run them in a guest, which gets no flags or environment variables"
	return errors.New(strings.Join(append([]string{fmt.Sprintf(text, p.ImportPath)}, tail(output, 20)...), "\n  "))
}

func tail(lines []string, n int) []string { return lines[max(0, len(lines)-n):] }
