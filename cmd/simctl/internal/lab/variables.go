package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"slices"
)

// A codePackage is one package of a submission.
type codePackage struct {
	name      string
	files     []*ast.File
	variables []string // those at package level
}

// parsePackages groups code by folder. It leaves out a file with a syntax error, and returns the last such error.
func parsePackages(code map[string][]byte) (packages map[string]*codePackage, unread error) {
	packages = map[string]*codePackage{}
	for _, name := range slices.Sorted(maps.Keys(code)) {
		file, err := parseFile(name, code[name])
		if err != nil {
			unread = err
			continue
		}
		folder := path.Dir(name)
		if packages[folder] == nil {
			packages[folder] = &codePackage{name: file.Name.Name}
		}
		packages[folder].add(file)
	}
	return packages, unread
}

func parseFile(name string, text []byte) (*ast.File, error) {
	return parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments)
}

func (p *codePackage) add(file *ast.File) {
	p.files = append(p.files, file)
	for _, decl := range file.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok || group.Tok != token.VAR {
			continue
		}
		for _, spec := range group.Specs {
			for _, name := range spec.(*ast.ValueSpec).Names {
				if name.Name != "_" {
					p.variables = append(p.variables, name.Name)
				}
			}
		}
	}
}

// assigned is a package variable that a function other than init assigns to, or "". Package watch finds the
// variables that change in other ways, but it would miss one that ends with its first value.
func (p *codePackage) assigned() (found string) {
	for _, file := range p.files {
		ast.Inspect(file, func(node ast.Node) bool {
			var targets []ast.Expr
			switch node := node.(type) {
			case *ast.FuncDecl:
				return node.Recv != nil || node.Name.Name != "init"
			case *ast.IncDecStmt:
				targets = []ast.Expr{node.X}
			case *ast.AssignStmt:
				targets = node.Lhs
			}
			for _, target := range targets {
				if name := rootOf(target); found == "" && name != nil && p.isVariable(file, name) {
					found = name.Name
				}
			}
			return true
		})
	}
	return found
}

// isVariable reports whether a name stands for a package variable. The parser has resolved the names that their own file declares.
func (p *codePackage) isVariable(file *ast.File, name *ast.Ident) bool {
	isLocal := name.Obj != nil && name.Obj != file.Scope.Lookup(name.Name)
	return !isLocal && slices.Contains(p.variables, name.Name)
}

// rootOf is the variable in a target such as a.b[c], or nil.
func rootOf(target ast.Expr) *ast.Ident {
	switch target := ast.Unparen(target).(type) {
	case *ast.Ident:
		return target
	case *ast.SelectorExpr:
		return rootOf(target.X)
	case *ast.IndexExpr:
		return rootOf(target.X)
	case *ast.StarExpr:
		return rootOf(target.X)
	}
	return nil
}

// sharedMemory is the reason why a submission that changes a variable is not solved.
func sharedMemory(variable string) string {
	return fmt.Sprintf("the package variable %s changes, but real nodes share no memory; keep that state in a node, and send messages", variable)
}
