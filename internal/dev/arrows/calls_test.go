package arrows

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

// steps are the functions that shrink, explain and measure a baseline, by package. Other packages import these
// for their types, so the rule is about uses of the functions and not about imports.
var steps = map[string][]string{
	"distsim/internal/shrink":                 {"Search"},
	"distsim/internal/shrink/reduce":          {"Reduce", "Minimize"},
	"distsim/internal/explain/counterfactual": {"Explain"},
	"distsim/internal/report/certify":         {"Measure", "MeasureSeeds", "MeasureFutures"},
}

// mayUse reports whether the package in a folder may use the steps of another.
func mayUse(folder, pkg string) bool {
	return folder == "internal/report/analysis" || folder == "internal/shrink/reduce" && pkg == "distsim/internal/shrink"
}

// strayCalls lists the uses of steps that bypass package analysis, outside tests.
func strayCalls(t *testing.T, tree fs.FS, may func(folder, pkg string) bool) (found []string) {
	t.Helper()
	fset := token.NewFileSet()
	err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == ".git" || d.Name() == "testdata"):
			return fs.SkipDir
		case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if pkg := strings.Trim(spec.Path.Value, "\"`"); steps[pkg] != nil && !may(path.Dir(name), pkg) {
				found = append(found, uses(fset, file, spec, pkg)...)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// uses lists where a file names a step of an imported package. A dot import would hide them, so it counts as one.
func uses(fset *token.FileSet, file *ast.File, spec *ast.ImportSpec, pkg string) (found []string) {
	local := path.Base(pkg)
	if spec.Name != nil {
		local = spec.Name.Name
	}
	if local == "." {
		return []string{fmt.Sprintf("%v: dot import of %s", fset.Position(spec.Pos()), pkg)}
	}
	for n := range ast.Preorder(file) {
		if s, ok := n.(*ast.SelectorExpr); ok && slices.Contains(steps[pkg], s.Sel.Name) {
			if x, ok := s.X.(*ast.Ident); ok && x.Name == local {
				found = append(found, fmt.Sprintf("%v: %s.%s", fset.Position(s.Pos()), pkg, s.Sel.Name))
			}
		}
	}
	return found
}

func TestOnlyAnalysisShrinksExplainsAndMeasures(t *testing.T) {
	testlevel.Costly(t)
	repository := os.DirFS("../../..")
	for _, use := range strayCalls(t, repository, mayUse) {
		t.Errorf("%s: call internal/report/analysis instead, so that simctl and go test treat a failure alike", use)
	}
	all := strings.Join(strayCalls(t, repository, func(_, _ string) bool { return false }), "\n") + "\n"
	for pkg, names := range steps {
		for _, name := range names {
			if !strings.Contains(all, pkg+"."+name+"\n") {
				t.Errorf("nothing uses %s.%s: the list of steps is out of date", pkg, name)
			}
		}
	}
}

func TestStrayCallsAreReported(t *testing.T) {
	for _, c := range []struct {
		file, code string
		want       int
	}{
		{"sim/simtest/a.go", `import "distsim/internal/shrink/reduce"; func f() { reduce.Reduce() }`, 1},
		{"cmd/simctl/a.go", `import why "distsim/internal/explain/counterfactual"; var f = why.Explain`, 1},
		{"cmd/simctl/a.go", `import . "distsim/internal/report/certify"`, 1},
		{"internal/shrink/reduce/a.go", `import "distsim/internal/report/certify"; func f() { certify.Measure() }`, 1},
		{"cmd/simctl/a.go", `import "distsim/internal/explain/counterfactual"; var x counterfactual.Explanation`, 0},
		{"internal/report/analysis/a.go", `import "distsim/internal/shrink/reduce"; func f() { reduce.Reduce() }`, 0},
	} {
		tree := fstest.MapFS{c.file: {Data: []byte("package p; " + c.code)}}
		if got := strayCalls(t, tree, mayUse); len(got) != c.want {
			t.Errorf("%s with %s: got %q, want %d", c.file, c.code, got, c.want)
		}
	}
}
