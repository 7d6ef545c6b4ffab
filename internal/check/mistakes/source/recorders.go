package source

import (
	"fmt"
	"go/ast"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"

	"distsim/internal/self"
)

// A Call is a frame of a test's own code, on the way to simtest.
type Call struct {
	runtime.Frame
	Callee string // the full name of the function that it calls
}

// Recorder says why a test may look at what its callbacks have recorded, or returns "" if it cannot. Without types, a scan
// misses some changes of variables. So the hunt must also be the last thing that each function does, apart from further hunts.
func Recorder(calls []Call) string { return mainModule().recorder(calls) }

func (m *module) recorder(calls []Call) string {
	s := &scan{module: m, seen: map[ast.Node]bool{}, untestable: map[Input]bool{}, targets: map[*ast.Ident]bool{}, read: map[variable]bool{}}
	s.mu.Lock()
	defer s.mu.Unlock()
	var callers []ast.Node
	for _, c := range calls {
		f, around := s.around(c)
		if around == nil {
			return "the source of " + c.Function + " is not at hand"
		}
		if later := f.codeAfter(around); later != nil {
			return fmt.Sprintf("code runs after the seeds (%s:%d)", f.name, s.fset.Position(later.Pos()).Line)
		}
		s.reach(decl{around[0], f})
		callers = append(callers, around[0])
	}
	s.drainWithAllMethods()
	if name := s.changedVariable(callers); name != "" {
		return "their callbacks may change the variable " + name
	}
	return ""
}

// around returns the nodes from the function of a frame down to its call, or nil.
func (s *scan) around(c Call) (*file, []ast.Node) {
	files := s.load(packageOf(c.Function)).files
	i := slices.IndexFunc(files, func(f *file) bool { return f.name == path.Base(c.File) })
	if i < 0 {
		return nil, nil
	}
	callee := strings.TrimSuffix(c.Callee, "[...]")
	callee = callee[strings.LastIndexByte(callee, '.')+1:]
	var named, first []ast.Node // the last call in the line that has the callee's name, and the one that ends first
	ast.PreorderStack(files[i].File, nil, func(n ast.Node, above []ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || s.fset.Position(call.Lparen).Line != c.Line {
			return true
		}
		nodes := append(fromFunction(above), n)
		if mentions(call.Fun, callee) && (named == nil || isWithin(n, named[len(named)-1])) {
			named = nodes
		}
		if first == nil || n.End() < first[len(first)-1].End() {
			first = nodes
		}
		return true
	})
	if named != nil {
		return files[i], named
	}
	return files[i], first
}

func isWithin(n, outer ast.Node) bool { return outer.Pos() <= n.Pos() && n.End() <= outer.End() }

// fromFunction copies the end of a path that begins with its innermost function.
func fromFunction(nodes []ast.Node) []ast.Node {
	start := 0
	for i, n := range nodes {
		if signatureOf(n) != nil {
			start = i
		}
	}
	return slices.Clone(nodes[start:])
}

// codeAfter returns the first code of a function that runs after a call, or nil. The nodes lead from the one to the other.
func (f *file) codeAfter(nodes []ast.Node) ast.Node {
	for i := len(nodes) - 2; i > 0; i-- {
		var list []ast.Stmt
		switch n := nodes[i].(type) {
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.ExprStmt:
		case *ast.IfStmt, *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt:
			if !isBranch(nodes[i+1]) {
				return n
			}
		default:
			return n
		}
		if later := f.firstOther(list, nodes[i+1]); later != nil {
			return later
		}
	}
	return firstDefer(nodes[0])
}

// isBranch tells the body of a statement from its head.
func isBranch(n ast.Node) bool {
	switch n.(type) {
	case *ast.BlockStmt, *ast.IfStmt:
		return true
	}
	return false
}

// firstOther returns the first statement after a node that is no hunt, or nil. The other cases of a switch do not run.
func (f *file) firstOther(list []ast.Stmt, after ast.Node) ast.Node {
	for _, statement := range list {
		_, isCase := statement.(*ast.CaseClause)
		if statement.Pos() >= after.End() && !isCase && !f.isHunt(statement) {
			return statement
		}
	}
	return nil
}

// isHunt reports whether a statement calls simtest, or is a subtest or a loop that ends with such a call.
func (f *file) isHunt(statement ast.Stmt) bool {
	endsWithHunt := func(b *ast.BlockStmt) bool { return len(b.List) > 0 && f.isHunt(b.List[len(b.List)-1]) }
	switch n := statement.(type) {
	case *ast.RangeStmt:
		return endsWithHunt(n.Body)
	case *ast.ExprStmt:
		call, ok := n.X.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 {
			return false
		}
		if f.imports[baseOf(call.Fun).String()] == self.Prefix+"sim/simtest" {
			return true
		}
		subtest, ok := call.Args[len(call.Args)-1].(*ast.FuncLit)
		return ok && mentions(call.Fun, "Run") && endsWithHunt(subtest.Body)
	}
	return false
}

// firstDefer leaves out those of the functions within a function.
func firstDefer(function ast.Node) (found ast.Node) {
	ast.Inspect(function, func(n ast.Node) bool {
		if _, is := n.(*ast.DeferStmt); is && found == nil {
			found = n
		}
		return n == function || signatureOf(n) == nil
	})
	return found
}

// drainWithAllMethods also follows the methods that only the simulator calls, such as those of an invariant.
func (s *scan) drainWithAllMethods() {
	for len(s.queue) > 0 {
		s.drain()
		for _, t := range s.types {
			methods := t.file.pkg.methods[t.node.(*ast.TypeSpec).Name.Name]
			for _, name := range slices.Sorted(maps.Keys(methods)) {
				s.reach(methods[name])
			}
		}
	}
}

// changedVariable returns one that outlives a run, and that the callbacks of a hunt may change, or "". The functions that have
// called simtest only prepare the hunt.
func (s *scan) changedVariable(callers []ast.Node) string {
	var names []string
	for _, w := range s.writes {
		_, onlyReturned := w.at.node.(*ast.ReturnStmt)
		writer := w.at.function()
		if !onlyReturned && !slices.Contains(callers, writer) && writer != w.function() && s.outlivesRun(w.variable) {
			names = append(names, w.name)
		}
	}
	for v := range s.read {
		if s.outlivesRun(v) && v.hasChangingMethod() {
			names = append(names, v.name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return slices.Min(names)
}

// outlivesRun reports whether a variable is a test's own, or a package variable that a test file names. Those that only
// the code under test knows are safe, since each worker has its own.
func (s *scan) outlivesRun(v variable) bool {
	if function := v.function(); function != nil {
		return v.isOuter() && !mentions(signatureOf(function), "World")
	}
	return s.isNamedByTests(v.name)
}

// function is the innermost one around some code, or nil.
func (d decl) function() (found ast.Node) {
	ast.Inspect(d.file.File, func(n ast.Node) bool {
		if n == nil || n == d.node || !isWithin(d.node, n) {
			return false
		}
		if signatureOf(n) != nil {
			found = n
		}
		return true
	})
	return found
}

// hasChangingMethod reports whether a variable can change wherever it is passed. The declaration of a kit mentions the
// types of nodes, but only within functions.
func (v variable) hasChangingMethod() bool {
	for n := range ast.Preorder(v.node) {
		if signatureOf(n) != nil {
			return false
		}
	}
	if mentions(v.node, "bytes", "strings") && mentions(v.node, "Buffer", "Builder") {
		return true
	}
	for _, methods := range v.file.pkg.methods {
		for name := range methods {
			if v.isChangedBy(name) {
				return true
			}
		}
	}
	return false
}

func (s *scan) isNamedByTests(name string) bool {
	files := slices.Concat(s.load(s.tested).files, s.load(s.tested+"_test").files)
	return slices.ContainsFunc(files, func(f *file) bool { return strings.HasSuffix(f.name, "_test.go") && mentions(f.File, name) })
}
