package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"strings"

	"golang.org/x/tools/go/packages"

	"distsim/internal/self"
)

// settable are the variables of distsim that another of its packages may set, each with the reason.
var settable = map[string]string{
	self.Prefix + "testdata/bugswitch.Off":       "it breaks a cycle: patched protocols ask it, and the program that measures them imports those",
	self.Prefix + "internal/run.BuildID":         "it is a released variable with a default, which only the support for tests replaces",
	self.Prefix + "internal/guests/system/hooks": "they break a cycle: the patched runtime calls the system layer, which imports the runtime",
	self.Prefix + "internal/guests.Linked":       "it is no function, and tells whether package guest is linked, which no import can",
}

// injected lists where a package of distsim, outside its tests, sets a variable of another. A call through such
// a variable panics if an import is missing, and an editor cannot follow it.
func injected(pkgs []*packages.Package) (found []finding, err error) {
	fset := token.NewFileSet()
	for _, p := range pkgs {
		if !ours(p.PkgPath) {
			continue
		}
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(fset, name, nil, 0)
			if err != nil {
				return nil, err
			}
			found = append(found, injectedIn(fset, file)...)
		}
	}
	return found, nil
}

func injectedIn(fset *token.FileSet, file *ast.File) (found []finding) {
	imported := ownImports(file)
	for n := range ast.Preorder(file) {
		assignment, ok := n.(*ast.AssignStmt)
		if !ok {
			continue
		}
		for _, target := range assignment.Lhs {
			pkg, name := qualified(target, imported)
			if pkg == "" || settable[pkg] != "" || settable[pkg+"."+name] != "" {
				continue
			}
			message := fmt.Sprintf("injected: it sets %s.%s, a variable of another package; pass a value, or export a name with an internal type in its signature", path.Base(pkg), name)
			found = append(found, finding{fset.Position(target.Pos()), message})
		}
	}
	return found
}

// ownImports has the paths of the packages of distsim that a file imports, by their names in it.
func ownImports(file *ast.File) map[string]string {
	imported := map[string]string{}
	for _, spec := range file.Imports {
		pkg := strings.Trim(spec.Path.Value, "\"`")
		switch {
		case !ours(pkg):
		case spec.Name != nil:
			imported[spec.Name.Name] = pkg
		default:
			imported[path.Base(pkg)] = pkg
		}
	}
	return imported
}

// qualified returns the package and the name of an expression such as guests.Linked; "" for any other.
func qualified(e ast.Expr, imported map[string]string) (pkg, name string) {
	selector, ok := e.(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}
	x, ok := selector.X.(*ast.Ident)
	if !ok || x.Obj != nil { // a local name hides the package
		return "", ""
	}
	return imported[x.Name], selector.Sel.Name
}
