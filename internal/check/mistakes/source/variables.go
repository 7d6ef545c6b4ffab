package source

import (
	"go/ast"
	"go/token"
	"slices"
)

type variable struct {
	decl
	name string
}

// A write changes a variable that was declared outside of all nodes.
type write struct {
	variable
	at decl
}

// targetsOf lists what a statement or a call of a built-in function changes.
func targetsOf(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		if n.Tok != token.DEFINE {
			return n.Lhs
		}
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	case *ast.SendStmt:
		return []ast.Expr{n.Chan}
	case *ast.CallExpr:
		if id, ok := n.Fun.(*ast.Ident); ok && len(n.Args) > 0 && (id.Name == "delete" || id.Name == "clear") {
			return n.Args[:1]
		}
	}
	return nil
}

func (s *scan) noteWrites(f *file, n ast.Node) {
	for _, target := range targetsOf(n) {
		if v, ok := f.outerVariable(target); ok {
			s.noteWrite(v, decl{n, f})
		}
	}
	if call, ok := n.(*ast.CallExpr); ok {
		s.noteCall(f, call)
	}
	if e, ok := n.(*ast.SelectorExpr); ok {
		if v, ok := f.outerVariable(e); ok && v.isChangedBy(e.Sel.Name) {
			s.noteWrite(v, decl{n, f})
		}
	}
	if ret, ok := n.(*ast.ReturnStmt); ok && !s.constructs {
		s.noteReturn(f, ret)
	}
}

// noteReturn takes an accessor for a write, since the scan cannot follow what the caller does with its result.
func (s *scan) noteReturn(f *file, ret *ast.ReturnStmt) {
	for _, result := range ret.Results {
		if v, ok := f.outerVariable(result); ok && (hasReference(result) || v.mayRefer()) {
			s.writes = append(s.writes, write{v, decl{ret, f}})
		}
	}
}

func (s *scan) noteWrite(v variable, at decl) {
	if !s.constructs || s.read[v] { // a test may keep its nodes, as long as they do not look each other up
		s.writes = append(s.writes, write{v, at})
	}
	for n := range ast.Preorder(at.node) { // x = append(x, …) does not depend on x
		if id, ok := n.(*ast.Ident); ok && id.Name == v.name {
			s.targets[id] = true
		}
	}
}

// checkVariables leaves out those that nodes only write, such as a test's counters.
func (s *scan) checkVariables() {
	named := map[variable]bool{}
	for _, w := range s.writes {
		if s.read[w.variable] && !named[w.variable] {
			named[w.variable] = true
			s.found(outerVariable, w.at.file, w.at.node, "keeps state in the outer variable "+w.name)
		}
	}
}

// outerVariable is the one that an expression is a part of, directly or through one local variable.
func (f *file) outerVariable(e ast.Expr) (variable, bool) {
	id := baseOf(e)
	v := variable{f.declOf(id), id.String()}
	if outer := v.isOuter(); outer || e == ast.Expr(id) {
		return v, outer
	}
	value := v.valueOf(v.name)
	id = baseOf(value)
	v = variable{f.declOf(id), id.String()}
	return v, v.isOuter() && (hasReference(value) || hasReference(v.node))
}

// isOuter reports whether a variable is declared in a package, a test, or a function that fills a world.
func (v variable) isOuter() bool {
	switch v.node.(type) {
	case *ast.ValueSpec, *ast.AssignStmt:
	default:
		return false
	}
	var around *ast.FuncType
	ast.Inspect(v.file.File, func(n ast.Node) bool {
		if n == nil || n.Pos() > v.node.Pos() || n.End() < v.node.End() {
			return false
		}
		if signature := signatureOf(n); signature != nil {
			around = signature
		}
		return true
	})
	if around == nil {
		return v.name != "_"
	}
	return around.Results == nil && mentions(around, "World", "testing") && !mentions(around, "Env", "Proc")
}

// mayRefer reports whether a variable's declaration suggests that its value refers to memory which can change.
func (v variable) mayRefer() bool {
	for n := range ast.Preorder(v.node) {
		switch n.(type) {
		case *ast.ArrayType, *ast.CallExpr:
			return !mentions(v.node, "errors", "Errorf")
		}
	}
	return hasReference(v.node)
}

// hasReference reports whether code has a pointer or a map, so that a copy of its value may share memory with it.
func hasReference(code ast.Node) bool {
	for n := range ast.Preorder(code) {
		switch n := n.(type) {
		case *ast.StarExpr, *ast.MapType:
			return true
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				return true
			}
		}
	}
	return false
}

// isChangedBy reports whether a method of a type in the variable's declaration changes its receiver.
func (v variable) isChangedBy(method string) bool {
	if slices.Contains([]string{"Store", "LoadOrStore", "Swap", "CompareAndSwap", "Add"}, method) && mentions(v.node, "sync", "atomic") {
		return true
	}
	typed := v.node
	if call, ok := v.valueOf(v.name).(*ast.CallExpr); ok {
		if constructor := signatureOf(v.file.declOf(baseOf(call.Fun)).node); constructor != nil {
			typed = constructor
		}
	}
	for receiver, methods := range v.file.pkg.methods {
		if m, ok := methods[method].node.(*ast.FuncDecl); ok && mentions(typed, receiver) && changesReceiver(m) {
			return true
		}
	}
	return false
}

func changesReceiver(m *ast.FuncDecl) bool {
	for n := range ast.Preorder(m) {
		for _, target := range targetsOf(n) {
			if id := baseOf(target); id != nil && id.Obj != nil && id.Obj.Decl == m.Recv.List[0] {
				return true
			}
		}
	}
	return false
}

// checkReceiver looks for a handler that sets a field in a copy of its node.
func (s *scan) checkReceiver(f *file, m *ast.FuncDecl) {
	if m.Recv.NumFields() == 0 || hasReference(m.Recv) || m.Type.Results != nil || !mentions(m.Type, "Env") {
		return
	}
	typ := f.declOf(baseOf(m.Recv.List[0].Type)).node
	for n := range ast.Preorder(m) {
		switch n.(type) {
		case *ast.AssignStmt, *ast.IncDecStmt:
		default:
			continue
		}
		for _, target := range targetsOf(n) {
			e, ok := target.(*ast.SelectorExpr)
			if ok && e.X == ast.Expr(baseOf(e)) && f.declOf(baseOf(e)).node == m.Recv.List[0] && mentions(typ, e.Sel.Name) {
				s.found(valueReceiver, f, e, "sets the field "+e.Sel.Name+" of a value receiver")
			}
		}
	}
}
