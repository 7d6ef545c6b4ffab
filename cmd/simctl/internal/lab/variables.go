package lab

import (
	_ "embed"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"slices"
)

//go:embed watch/watch.go
var watchSource []byte

// watchFolder is where a temporary module has package watch.
const watchFolder = "simctlwatch"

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
		file, err := parser.ParseFile(token.NewFileSet(), name, code[name], 0)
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

// registration is a file that shows the package's variables to package watch.
func (p *codePackage) registration(module string) []byte {
	text := fmt.Appendf(nil, "package %s\n\nimport %s %q\n\nfunc init() {\n", p.name, watchFolder, module+"/"+watchFolder)
	text = fmt.Appendf(text, "\t%s.Variables(map[string]any{\n", watchFolder)
	for _, name := range p.variables {
		text = fmt.Appendf(text, "\t\t%q: &%s,\n", name, name)
	}
	return append(text, "\t})\n}\n"...)
}

// lastTest is a file whose test follows all others. External tests run last, in the order of their files.
func (p *codePackage) lastTest(module string) []byte {
	const text = `package %s_test

import (
	"testing"

	watch %q
)

func TestSimctlFinish(*testing.T) { watch.Finish() }
`
	return fmt.Appendf(nil, text, p.name, module+"/"+watchFolder)
}

// sharedMemory is the reason why a submission that changes a variable is not solved.
func sharedMemory(variable string) string {
	return fmt.Sprintf("the package variable %s changes, but real nodes share no memory; keep that state in a node, and send messages", variable)
}
