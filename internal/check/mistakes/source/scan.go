package source

import (
	"fmt"
	"go/ast"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
)

// A Root is a named type or a function that a node holds.
type Root struct {
	Type reflect.Type
	Func uintptr
}

// A Report is what the code of a node does.
type Report struct {
	Suspicions []Suspicion // the nearest to Step first
	Goroutines bool        // it may start some
	Asserts    bool        // it may fail its test, or report a violation
	Locks      bool        // it takes a lock outside its fields, or uses atomics, so other goroutines may be changing its memory

	roots       []Root
	constructor uintptr
}

// scan follows code by names. A method counts once both its type and its name have been seen.
type scan struct {
	*module
	Report

	queue     []decl
	seen      map[ast.Node]bool
	types     []decl
	selectors []string

	libraryCalls []string

	// untestable has the inputs that the code uses on purpose, which would explain any difference between two runs. The clock is
	// among them if the code has channels or goroutines: Go ends a process in which those cross the bounds of a fake clock.
	untestable map[Input]bool

	// The code is that of the constructor. Its types and clocks do not count, as the node shows which it has chosen.
	constructs bool

	writes  []write
	targets map[*ast.Ident]bool // the names in those writes
	read    map[variable]bool
}

// Scan looks at the code that can be reached from the functions, and from the Step methods of the types.
// The constructor may be 0. Variables count only for servers, since clients are part of the test.
func Scan(roots []Root, constructor uintptr, server bool) Report {
	return mainModule().scan(roots, constructor, server).Report
}

func (m *module) scan(roots []Root, constructor uintptr, server bool) *scan {
	s := &scan{module: m, Report: Report{roots: slices.Clone(roots), constructor: constructor}, selectors: []string{"Step"}, seen: map[ast.Node]bool{},
		untestable: map[Input]bool{}, targets: map[*ast.Ident]bool{}, read: map[variable]bool{}}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range roots {
		if r.Type == nil {
			s.reachFunc(runtime.FuncForPC(r.Func))
			continue
		}
		name, _, _ := strings.Cut(r.Type.Name(), "[")
		s.reach(s.load(r.Type.PkgPath()).names[name])
	}
	s.drain()
	if constructor != 0 {
		s.constructs = true
		s.reachFunc(runtime.FuncForPC(constructor))
		s.drain()
	}
	if server {
		s.checkVariables()
	}
	for i, x := range s.Suspicions {
		s.Suspicions[i].Untestable = s.untestable[x.Input] || x.Input == Wait && s.untestable[Clock]
	}
	return s
}

func (s *scan) drain() {
	for len(s.queue) > 0 {
		d := s.queue[0]
		s.queue = s.queue[1:]
		s.visit(d)
	}
}

func (s *scan) reach(d decl) {
	if d.node != nil && !s.seen[d.node] {
		s.seen[d.node] = true
		s.queue = append(s.queue, d)
	}
}

func (s *scan) reachFunc(fn *runtime.Func) {
	importPath := packageOf(fn.Name())
	name := strings.TrimPrefix(fn.Name(), importPath+".")
	if k, ok := kindOf(importPath, name); ok {
		s.raise(k, "a node holds the function "+fn.Name())
	}
	p := s.load(importPath)
	if bound, ok := strings.CutSuffix(name, "-fm"); ok {
		receiver, method, _ := strings.Cut(bound, ".")
		s.reach(p.methods[strings.Trim(receiver, "(*)")][method])
		return
	}
	if d, ok := p.names[name]; ok {
		s.reach(d)
		return
	}
	fileName, line := fn.FileLine(fn.Entry())
	for _, f := range p.files {
		if f.name == path.Base(fileName) {
			s.reach(decl{s.funcAt(f, line), f})
		}
	}
}

// funcAt is the innermost function around a line, or nil.
func (s *scan) funcAt(f *file, line int) (found ast.Node) {
	ast.Inspect(f.File, func(n ast.Node) bool {
		if n == nil || s.fset.Position(n.Pos()).Line > line || s.fset.Position(n.End()).Line < line {
			return false
		}
		if _, starts := n.(*ast.GoStmt); starts && found != nil && s.fset.Position(found.Pos()).Line == line {
			return false
		}
		if signatureOf(n) != nil {
			found = n
		}
		return true
	})
	return found
}

func signatureOf(n ast.Node) *ast.FuncType {
	switch n := n.(type) {
	case *ast.FuncDecl:
		return n.Type
	case *ast.FuncLit:
		return n.Type
	}
	return nil
}

func (s *scan) visit(d decl) {
	switch n := d.node.(type) {
	case *ast.TypeSpec:
		if s.constructs {
			return
		}
		s.types = append(s.types, d)
		for _, name := range s.selectors {
			s.reach(d.method(name))
		}
	case *ast.FuncDecl:
		s.checkReceiver(d.file, n)
	}
	s.walk(d.file, d.node)
}

// method is that of a type.
func (d decl) method(name string) decl {
	return d.file.pkg.methods[d.node.(*ast.TypeSpec).Name.Name][name]
}

func (s *scan) walk(f *file, code ast.Node) {
	ast.Inspect(code, func(n ast.Node) bool {
		s.noteWrites(f, n)
		switch n := n.(type) {
		case *ast.ChanType:
			s.untestable[Clock] = true
		case *ast.Field:
			s.untestable[State] = s.untestable[State] || n.Tag != nil && strings.Contains(n.Tag.Value, `sim:"shared"`)
		case *ast.GoStmt:
			s.untestable[Clock] = true
			s.found(goroutine, f, n, "starts a goroutine")
		case *ast.CallExpr:
			s.Asserts = s.Asserts || isAssertion(f, n)
		case *ast.FuncDecl: // its name is no use of a function
			if n.Recv != nil {
				s.walk(f, n.Recv)
			}
			s.walk(f, n.Type)
			if n.Body != nil {
				s.walk(f, n.Body)
			}
			return false
		case *ast.KeyValueExpr: // nor is that of a field
			s.walk(f, n.Value)
			return false
		case *ast.SelectorExpr:
			s.selects(f, n)
			return false
		case *ast.Ident:
			s.uses(f.declOf(n), n)
		}
		return true
	})
}

// isAssertion recognizes World.Report, the methods of testing.T that fail, and the functions of testify.
func isAssertion(f *file, call *ast.CallExpr) bool {
	e, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	if x, ok := e.X.(*ast.Ident); ok && x.Obj == nil && f.imports[x.Name] != "" {
		return strings.Contains(f.imports[x.Name], "/testify/")
	}
	return slices.Contains([]string{"Report", "Error", "Errorf", "Fatal", "Fatalf", "Fail", "FailNow"}, e.Sel.Name) && isTestOrWorld(f, e.X)
}

// isTestOrWorld goes by the declaration of a variable, and by the usual names of a variable or a field.
func isTestOrWorld(f *file, e ast.Expr) bool {
	id, isVariable := e.(*ast.Ident)
	if field, ok := e.(*ast.SelectorExpr); ok {
		id = field.Sel
	}
	return id != nil && slices.Contains([]string{"t", "tb", "w", "world"}, strings.ToLower(id.Name)) ||
		isVariable && mentions(f.declOf(id).node, "testing", "rapid", "World")
}

func (s *scan) selects(f *file, e *ast.SelectorExpr) {
	name := e.Sel.Name
	if _, outer := f.outerVariable(e); outer && (name == "Lock" || name == "RLock") {
		s.Locks = true
	}
	if x, ok := e.X.(*ast.Ident); ok && x.Obj == nil && f.imports[x.Name] != "" {
		s.Locks = s.Locks || f.imports[x.Name] == "sync/atomic"
		s.untestable[Clock] = s.untestable[Clock] || f.imports[x.Name] == "context"
		if k, ok := kindOf(f.imports[x.Name], name); ok && s.libraries[f.pkg.path] != "" {
			s.noteLibraryCall(k, f, e.Pos(), f.imports[x.Name]+"."+name)
		} else if ok {
			s.found(k, f, e, "uses "+x.Name+"."+name)
		}
		s.uses(s.load(f.imports[x.Name]).names[name], e.Sel)
		return
	}
	if name == "Go" && mentions(f.declOf(baseOf(e.X)).node, "WaitGroup", "errgroup") {
		s.found(goroutine, f, e, "starts a goroutine")
	}
	if !slices.Contains(s.selectors, name) {
		s.selectors = append(s.selectors, name)
		for _, t := range s.types {
			s.reach(t.method(name))
		}
	}
	s.walk(f, e.X)
}

func (s *scan) uses(d decl, id *ast.Ident) {
	switch d.node.(type) {
	case *ast.FuncDecl, *ast.TypeSpec:
		s.reach(d)
	case *ast.ValueSpec, *ast.AssignStmt:
		if value := d.valueOf(id.Name); signatureOf(value) != nil || value != nil && d == d.file.pkg.names[id.Name] {
			s.reach(decl{value, d.file})
		}
		if !s.targets[id] {
			s.read[variable{d, id.Name}] = true
		}
	}
}

// mentions reports whether code, which may be nil, has one of some names.
func mentions(code ast.Node, names ...string) bool {
	if code == nil {
		return false
	}
	for n := range ast.Preorder(code) {
		if id, ok := n.(*ast.Ident); ok && slices.Contains(names, id.Name) {
			return true
		}
	}
	return false
}

// found raises a suspicion about a line, unless a comment allows it.
func (s *scan) found(k kind, f *file, n ast.Node, does string) {
	line := s.fset.Position(n.Pos()).Line
	s.untestable[k.Input] = s.untestable[k.Input] || f.allowed[line] && k.Input == State
	if f.allowed[line] || s.constructs && (k == realClock || k == realWait) {
		return
	}
	s.Goroutines = s.Goroutines || k == goroutine || strings.HasSuffix(does, ".AfterFunc")
	s.raise(k, fmt.Sprintf("a node has code that %s (%s:%d)", does, f.name, line))
}

func (s *scan) raise(k kind, what string) {
	if x := (Suspicion{kind: k, What: what}); !slices.Contains(s.Suspicions, x) {
		s.Suspicions = append(s.Suspicions, x)
	}
}
