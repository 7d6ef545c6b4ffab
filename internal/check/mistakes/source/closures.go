package source

import (
	"go/ast"
	"runtime"
	"slices"
)

// SharedClosure returns the suspicions about a function value that several boots of servers hold, if it keeps state in a
// variable that it has captured, or in the receiver to which it is bound. Otherwise it returns none.
func SharedClosure(code uintptr) []Suspicion {
	s := &scan{module: mainModule(), seen: map[ast.Node]bool{}, untestable: map[Input]bool{}}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reachFunc(runtime.FuncForPC(code))
	for _, fn := range s.queue {
		for _, name := range s.captured(fn) {
			if s.accessIn(fn, name, false, mostCalls).keepsState() {
				s.found(sharedClosure, fn.file, fn.node, "keeps state in the captured variable "+name.Name)
			}
		}
	}
	return slices.DeleteFunc(s.Suspicions, func(x Suspicion) bool { return x.kind != sharedClosure })
}

// captured lists the declarations of the variables that a function value holds, without those that Scan knows to be outer.
func (s *scan) captured(fn decl) (names []*ast.Ident) {
	if method, ok := fn.node.(*ast.FuncDecl); ok {
		if method.Recv.NumFields() > 0 && fn.file.isReference(method.Recv.List[0].Type) {
			return method.Recv.List[0].Names
		}
		return nil
	}
	line := s.fset.Position(fn.node.Pos()).Line // of several functions in one line, reachFunc may have taken an inner one
	for n := range ast.Preorder(fn.node) {
		id, ok := n.(*ast.Ident)
		if !ok || id.Obj == nil || id.Obj.Kind != ast.Var || s.fset.Position(id.Obj.Pos()).Line >= line {
			continue
		}
		if v := (variable{fn.file.declOf(id), id.Name}); !v.isOuter() {
			names = append(names, &ast.Ident{Name: id.Name, Obj: id.Obj})
		}
	}
	return names
}
