package source

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"

	"distsim/internal/golist"
	"distsim/internal/self"
)

// EarlyReaders lists where packages take the real crypto/rand.Reader, because Go initializes them before distsim's.
// It runs go list, so it is only for a run that did not repeat.
func EarlyReaders() []string { return earlyReaders(dependencies()) }

// earlyReaders relies on Go's rule: of the packages whose imports are ready, it takes the first by import path.
func earlyReaders(all []golist.Package) (places []string) {
	fset := token.NewFileSet()
	for _, p := range all {
		if p.Standard || p.Path() >= self.Prefix || !slices.Contains(p.Imports, "crypto/rand") || slices.ContainsFunc(p.Imports, IsDistsim) {
			continue
		}
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				continue
			}
			if at := initialRead(file); at.IsValid() {
				places = append(places, fmt.Sprintf("%s (%s:%d)", p.Path(), name, fset.Position(at).Line))
			}
		}
	}
	slices.Sort(places)
	return slices.Compact(places)
}

// initialRead is where the initialization of a file first uses crypto/rand.Reader, if it does.
func initialRead(file *ast.File) (at token.Pos) {
	i := slices.IndexFunc(file.Imports, func(s *ast.ImportSpec) bool { return s.Path.Value == `"crypto/rand"` })
	if i < 0 {
		return token.NoPos
	}
	rand := cmp.Or(file.Imports[i].Name, ast.NewIdent("rand")).Name
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return n.Name.Name == "init"
		case *ast.FuncLit:
			return false
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && x.Name == rand && n.Sel.Name == "Reader" {
				at = cmp.Or(at, n.Pos())
			}
		}
		return true
	})
	return at
}
