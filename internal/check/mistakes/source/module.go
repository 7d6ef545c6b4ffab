// Package source finds the lines of a node's code that bypass the simulation. It parses the module in which the process
// was started, without type checking, so that a look takes about a millisecond. What it finds may never run, and it
// misses code behind function values that it was not given. Without sources it finds nothing. So its findings are only
// suspicions: package run confirms them with experiments.
package source

import (
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"

	"distsim/internal/lazyregexp"
	"distsim/internal/self"
)

// startDir is read before a test can change it.
var startDir, _ = os.Getwd()

type module struct {
	root, path string // "": there is none
	tested     string // the import path of startDir

	libraries map[string]string // folders by import path; nil: only the module is read

	mu       sync.Mutex
	fset     *token.FileSet
	packages map[string]*pkg
}

var mainModule = sync.OnceValue(func() *module { return moduleAround(startDir) })

func moduleAround(start string) *module {
	m := &module{fset: token.NewFileSet(), packages: map[string]*pkg{}}
	for dir := start; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		text, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
		for line := range strings.Lines(string(text)) {
			if words := strings.Fields(line); len(words) > 1 && words[0] == "module" {
				m.root, m.path = dir, strings.Trim(words[1], `"`)
				m.tested = m.path + filepath.ToSlash(start[len(dir):])
				return m
			}
		}
	}
	return m
}

// IsDistsim reports whether a package, or a function by its full name, belongs to distsim and is not under test.
// simlint checks those.
func IsDistsim(name string) bool {
	if !strings.HasPrefix(name, self.Prefix) {
		return false
	}
	return strings.TrimSuffix(packageOf(name), "_test") != mainModule().tested
}

// IsLocal reports whether a package belongs to the module under test.
func IsLocal(importPath string) bool { return mainModule().dirOf(importPath) != "" }

// packageOf is the import path in the full name of a function.
func packageOf(name string) string {
	last := strings.LastIndexByte(name, '/') + 1
	if dot := strings.IndexByte(name[last:], '.'); dot >= 0 {
		return name[:last+dot]
	}
	return name
}

// dirOf is the folder of a package; "" if it lies outside the module.
func (m *module) dirOf(importPath string) string {
	importPath = strings.TrimSuffix(importPath, "_test")
	if importPath == "command-line-arguments" {
		return startDir
	}
	if dir := m.libraries[importPath]; dir != "" {
		return dir
	}
	rest, ok := strings.CutPrefix(importPath, m.path)
	if !ok || m.root == "" || rest != "" && rest[0] != '/' || IsDistsim(importPath) {
		return ""
	}
	return m.root + filepath.FromSlash(rest)
}

type pkg struct {
	path    string
	files   []*file
	names   map[string]decl            // functions, types and variables
	methods map[string]map[string]decl // by the names of type and method
}

type file struct {
	*ast.File
	pkg     *pkg
	name    string
	imports map[string]string // import paths by name
	allowed map[int]bool      // lines with or below //simlint:allow
}

// A decl is a function, a type or a variable.
type decl struct {
	node ast.Node
	file *file
}

// load parses a package once. One without sources is empty.
func (m *module) load(importPath string) *pkg {
	if m.packages[importPath] == nil {
		dir := m.dirOf(importPath)
		m.packages[importPath] = m.parse(importPath, dir, dir == startDir)
	}
	return m.packages[importPath]
}

func (m *module) parse(importPath, dir string, withTests bool) *pkg {
	p := &pkg{path: importPath, names: map[string]decl{}, methods: map[string]map[string]decl{}}
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".go") || !withTests && strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		syntax, err := parser.ParseFile(m.fset, filepath.Join(dir, e.Name()), nil, parser.ParseComments)
		if err == nil && strings.HasSuffix(syntax.Name.Name, "_test") == strings.HasSuffix(importPath, "_test") {
			p.add(m.fset, e.Name(), syntax)
		}
	}
	return p
}

func (p *pkg) add(fset *token.FileSet, name string, syntax *ast.File) {
	f := &file{File: syntax, pkg: p, name: name, imports: map[string]string{}, allowed: map[int]bool{}}
	for _, group := range f.Comments {
		for _, c := range group.List {
			if constraint.IsGoBuild(c.Text) && !strings.HasSuffix(name, "_test.go") { // it may be the variant for production
				return
			}
			if strings.HasPrefix(c.Text, "//simlint:allow") {
				line := fset.Position(c.Pos()).Line
				f.allowed[line], f.allowed[line+1] = true, true
			}
		}
	}
	p.files = append(p.files, f)
	for _, d := range f.Decls {
		ast.Inspect(d, f.declare)
	}
}

var majorVersion = lazyregexp.New(`[/.]v\d+$`)

// declare enters a declaration at the top level.
func (f *file) declare(n ast.Node) (descend bool) {
	p, d := f.pkg, decl{n, f}
	switch n := n.(type) {
	case *ast.GenDecl:
		return n.Tok != token.CONST
	case *ast.ImportSpec:
		imported := strings.Trim(n.Path.Value, `"`)
		name := path.Base(majorVersion.ReplaceAllString(imported, ""))
		if n.Name != nil {
			name = n.Name.Name
		}
		f.imports[name] = imported
	case *ast.TypeSpec:
		p.names[n.Name.Name] = d
	case *ast.ValueSpec:
		for _, name := range n.Names {
			p.names[name.Name] = d
		}
	case *ast.FuncDecl:
		if n.Recv.NumFields() == 0 {
			p.names[n.Name.Name] = d
			break
		}
		receiver := baseOf(n.Recv.List[0].Type).String()
		if p.methods[receiver] == nil {
			p.methods[receiver] = map[string]decl{}
		}
		p.methods[receiver][n.Name.Name] = d
	}
	return false
}

// baseOf is x in an expression such as &x.a[i]; nil if there is none.
func baseOf(e ast.Expr) *ast.Ident {
	for {
		switch x := ast.Unparen(e).(type) {
		case *ast.Ident:
			return x
		case *ast.SelectorExpr:
			e = x.X
		case *ast.IndexExpr:
			e = x.X
		case *ast.IndexListExpr:
			e = x.X
		case *ast.StarExpr:
			e = x.X
		case *ast.UnaryExpr:
			e = x.X
		default:
			return nil
		}
	}
}

// declOf finds the declaration of a name. Its node is nil for imports and predeclared names.
func (f *file) declOf(id *ast.Ident) decl {
	if id == nil {
		return decl{}
	}
	if id.Obj == nil {
		return f.pkg.names[id.Name]
	}
	n, _ := id.Obj.Decl.(ast.Node)
	return decl{n, f}
}

// valueOf is the expression that a declaration gives a variable, or nil.
func (d decl) valueOf(name string) ast.Expr {
	switch n := d.node.(type) {
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			if baseOf(n.Lhs[i]).String() == name {
				return value
			}
		}
	case *ast.ValueSpec:
		for i, value := range n.Values {
			if i < len(n.Names) && n.Names[i].Name == name {
				return value
			}
		}
	}
	return nil
}
