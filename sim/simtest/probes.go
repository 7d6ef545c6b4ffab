package simtest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// MarksIn returns the coverage points in the Go sources of the given directories: the string literals
// passed to env.Reached outside test files. Use it for Config.Marks (go test runs in the package's
// directory), or to compare a scenario's Marks with its sources. It panics if a directory has no Go
// code, or code that does not parse.
//
//	cfg.Marks = simtest.MarksIn(".")
func MarksIn(folders ...string) []string {
	var marks []string
	for _, folder := range folders {
		files := goFilesIn(folder)
		if len(files) == 0 {
			panic(fmt.Sprintf("simtest: MarksIn: there is no Go code in %q", folder))
		}
		for _, file := range files {
			if !strings.HasSuffix(file, "_test.go") {
				marks = append(marks, marksOf(file)...)
			}
		}
	}
	slices.Sort(marks)
	return slices.Compact(marks)
}

// goFilesIn lists the Go files of a directory. A name that is no directory with such files is taken for a pattern.
func goFilesIn(folder string) []string {
	files, _ := fs.Glob(os.DirFS(filepath.Clean(folder)), "*.go")
	for i, name := range files {
		files[i] = filepath.Join(folder, name)
	}
	if len(files) == 0 {
		files, _ = filepath.Glob(filepath.Join(folder, "*.go"))
	}
	return files
}

// marksOf reads those of one file.
func marksOf(file string) (marks []string) {
	text, err := os.ReadFile(file)
	if err != nil {
		panic(fmt.Sprintf("simtest: MarksIn: %v", err))
	}
	tree, err := parser.ParseFile(token.NewFileSet(), file, text, parser.SkipObjectResolution)
	if err != nil {
		panic(fmt.Sprintf("simtest: MarksIn: %v", err))
	}
	ast.Inspect(tree, func(n ast.Node) bool {
		if mark, ok := markOf(n); ok {
			marks = append(marks, mark)
		}
		return true
	})
	return marks
}

// markOf is the name in a call x.Reached("name").
func markOf(n ast.Node) (string, bool) {
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) != 1 {
		return "", false
	}
	name, named := call.Args[0].(*ast.BasicLit)
	of, method := call.Fun.(*ast.SelectorExpr)
	if !named || !method || of.Sel.Name != "Reached" || name.Kind != token.STRING {
		return "", false
	}
	mark, err := strconv.Unquote(name.Value)
	return mark, err == nil
}
