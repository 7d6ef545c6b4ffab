package earned

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/checker/recorded"
)

const root = "../../../.."

// returning lists the exported functions in some files whose results match a pattern.
func returning(t *testing.T, results string, patterns ...string) (names []string) {
	t.Helper()
	wanted := regexp.MustCompile(results)
	for _, pattern := range patterns {
		files, err := filepath.Glob(filepath.Join(root, pattern))
		must(t, err)
		for _, path := range slices.DeleteFunc(files, func(path string) bool { return strings.HasSuffix(path, "_test.go") }) {
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			must(t, err)
			for _, decl := range file.Decls {
				f, ok := decl.(*ast.FuncDecl)
				if ok && f.Recv == nil && f.Name.IsExported() && f.Type.Results != nil && wanted.MatchString(types.ExprString(f.Type.Results.List[0].Type)) {
					names = append(names, file.Name.Name+"."+f.Name.Name)
				}
			}
		}
	}
	return names
}

// covers fails unless the rows and the exemptions are exactly the shipped names.
func covers[Row any](t *testing.T, shipped []string, rows map[string]Row, exempt map[string]string) {
	t.Helper()
	var listed []string
	for name := range rows {
		listed = append(listed, base(name))
	}
	listed = slices.AppendSeq(listed, maps.Keys(exempt))
	for _, name := range shipped {
		if !slices.Contains(listed, name) {
			t.Errorf("%s is missing from the law; give it a row in this package, or an exemption with a reason", name)
		}
	}
	for _, name := range listed {
		if !slices.Contains(shipped, name) {
			t.Errorf("the law has %s, which was not found among %v", name, shipped)
		}
	}
}

func TestEveryCheckerIsInTheLaw(t *testing.T) {
	covers(t, returning(t, `checker\.(Result|Spec)\b|^(\[\])?Result$|Judge$|[jJ]udgeFunc$`, "checker/*.go", "checker/*/*.go"), checkers(), notCheckers)
}

func TestEveryInvariantIsInTheLaw(t *testing.T) {
	covers(t, returning(t, `^(\[\])?(Invariant|Witness)$`, "sim/*.go"), invariants(), notInvariants)
}

func TestEveryModelIsInTheLaw(t *testing.T) {
	_, err := recorded.Choose("none")
	if err == nil {
		t.Fatal("want an error that lists the models")
	}
	_, names, _ := strings.Cut(err.Error(), "want one of ")
	covers(t, strings.Split(names, ", "), models(), nil)
}
