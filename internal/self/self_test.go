package self

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

const root = "../.."

func TestModuleIsThatOfGoMod(t *testing.T) {
	text, err := os.ReadFile(root + "/go.mod")
	if err != nil || !strings.HasPrefix(string(text), "module "+Module+"\n") {
		t.Errorf("go.mod does not begin with the module %s: %v", Module, err)
	}
}

func TestTheChangelogBeginsWithTheVersion(t *testing.T) {
	text, err := os.ReadFile(root + "/CHANGELOG.md")
	if err != nil {
		t.Fatal(err)
	}
	if first := regexp.MustCompile(`(?m)^## (\S+)`).FindSubmatch(text); first == nil || string(first[1]) != Version {
		t.Errorf("the first release in the changelog is %q, want %s", first, Version)
	}
}

// Outside imports and tests, a path that is spelled out would go stale without failing anything.
func TestNoOtherCodeSpellsThePath(t *testing.T) {
	err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "testdata", entry.Name() == "adapters", entry.Name() == ".git":
			return fs.SkipDir
		case !strings.HasSuffix(name, ".go"), strings.HasSuffix(name, "_test.go"):
			return nil
		}
		for _, at := range spelled(t, name, nil) {
			t.Errorf("%s spells the module's path; use a constant of internal/self", at)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestSpelled(t *testing.T) {
	for code, want := range map[string]int{
		`import "PATH/sim"`:            0,
		`var _ = join(cache, "PATH")`:  0,
		`var _ = "/run/PATH/shell"`:    0,
		`var _ = "go run PATH/cmd"`:    1,
		`var _ = "]:\nPATH/sim."`:      1,
		`var _ = "-replace=PATH=" + x`: 1,
		`var _ = x != "PATH"`:          1,
	} {
		if got := spelled(t, "x.go", "package x; "+strings.ReplaceAll(code, "PATH", Module)); len(got) != want {
			t.Errorf("%s: got %v, want %d", code, got, want)
		}
	}
}

var asPath = regexp.MustCompile(`(^|[^\w/])` + regexp.QuoteMeta(Module) + `[/@=]`)

// spelled lists the places in a file where a string has the module's path, or where it is compared with something.
func spelled(t *testing.T, name string, source any) (places []token.Position) {
	t.Helper()
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(n ast.Node) bool {
		operation, _ := n.(*ast.BinaryExpr)
		compares := operation != nil && (operation.Op == token.EQL || operation.Op == token.NEQ)
		if text := textOf(n); text != "" && asPath.MatchString(text) || compares && textOf(operation.Y) == Module {
			places = append(places, fset.Position(n.Pos()))
		}
		_, isImport := n.(*ast.ImportSpec)
		return !isImport
	})
	return places
}

// textOf is the value of a string literal, and otherwise "".
func textOf(n ast.Node) string {
	literal, ok := n.(*ast.BasicLit)
	if !ok {
		return ""
	}
	text, _ := strconv.Unquote(literal.Value) // a number has no text
	return text
}
