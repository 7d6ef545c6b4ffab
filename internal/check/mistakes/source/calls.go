package source

import (
	"go/ast"
	"go/token"
	"maps"
	"slices"
)

// An access has the fields of a value that some code changes, and those that it reads. "" stands for the whole value.
type access struct{ written, read map[string]bool }

func newAccess() access { return access{map[string]bool{}, map[string]bool{}} }

// keepsState reports whether the code reads what it changes. A test's recorder is only written.
func (a access) keepsState() bool {
	for field := range a.written {
		if a.read[field] || a.read[""] || field == "" && len(a.read) > 0 {
			return true
		}
	}
	return false
}

// add enters an access to one field of the value, or to the whole.
func (a access) add(field string, part access) {
	if field == "" {
		maps.Copy(a.written, part.written)
		maps.Copy(a.read, part.read)
		return
	}
	if len(part.written) > 0 {
		a.written[field] = true
	}
	if part.keepsState() || len(part.written) == 0 && len(part.read) > 0 {
		a.read[field] = true
	}
}

// mostCalls is through how many calls a reference is followed.
const mostCalls = 4

// noteCall notes the outer variables that a call changes through its arguments.
func (s *scan) noteCall(f *file, call *ast.CallExpr) {
	if s.constructs { // a constructor may fill in the defaults of a configuration
		return
	}
	for i, arg := range call.Args {
		id := baseOf(arg)
		v := variable{f.declOf(id), id.String()}
		if address, ok := v.valueOf(v.name).(*ast.UnaryExpr); ok && address.Op == token.AND && !v.isOuter() {
			base := baseOf(address)
			v = variable{f.declOf(base), base.String()}
		}
		if !v.isOuter() {
			continue
		}
		if a, known := s.accessByArgument(f, call, i, mostCalls); known && len(a.written) > 0 {
			s.writes = append(s.writes, write{v, decl{call, f}})
			s.targets[id] = true
			s.read[v] = s.read[v] || a.keepsState()
		}
	}
}

// callee is the function of a call, if its source is known. A method is known if its package has no other of that name.
func (m *module) callee(f *file, call *ast.CallExpr) (found decl) {
	e, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		id := baseOf(call.Fun)
		found = f.declOf(id)
		if value := found.valueOf(id.String()); value != nil {
			found.node = value
		}
		return found
	}
	if x, ok := e.X.(*ast.Ident); ok && x.Obj == nil && f.imports[x.Name] != "" {
		return m.load(f.imports[x.Name]).names[e.Sel.Name]
	}
	for _, methods := range f.pkg.methods {
		if d, ok := methods[e.Sel.Name]; ok && found.node != nil {
			return decl{}
		} else if ok {
			found = d
		}
	}
	return found
}

// accessByArgument is what a call does to the memory that one of its arguments refers to. Index -1 is its receiver.
func (m *module) accessByArgument(f *file, call *ast.CallExpr, index, depth int) (_ access, known bool) {
	d := m.callee(f, call)
	signature := signatureOf(d.node)
	if signature == nil || depth == 0 {
		return access{}, false
	}
	list := signature.Params
	if index < 0 {
		method, ok := d.node.(*ast.FuncDecl)
		if !ok || method.Recv == nil {
			return access{}, false
		}
		list, index = method.Recv, 0
	}
	for _, param := range list.List {
		if index < len(param.Names) {
			return m.accessIn(d, param.Names[index], true, depth-1), d.file.isReference(param.Type)
		}
		index -= len(param.Names)
	}
	return access{}, false
}

// isReference reports whether a type is a pointer, a map or a slice.
func (f *file) isReference(typ ast.Expr) bool {
	if id, ok := typ.(*ast.Ident); ok {
		if named, ok := f.declOf(id).node.(*ast.TypeSpec); ok {
			typ = named.Type
		}
	}
	switch typ := typ.(type) {
	case *ast.StarExpr, *ast.MapType:
		return true
	case *ast.ArrayType:
		return typ.Len == nil
	}
	return false
}

// accessIn is what a function does to a variable. For a parameter, only the memory that it refers to counts.
func (m *module) accessIn(fn decl, name *ast.Ident, isParameter bool, depth int) access {
	a, explained := newAccess(), map[*ast.Ident]bool{name: true}
	isUse := func(id *ast.Ident) bool { return id != nil && id.Obj == name.Obj && id.Obj != nil }
	for n := range ast.Preorder(fn.node) {
		for _, target := range targetsOf(n) {
			if !isUse(baseOf(target)) {
				continue
			}
			if _, assigns := n.(*ast.AssignStmt); assigns && isParameter && target == ast.Expr(baseOf(target)) {
				return newAccess() // it now refers to other memory, such as a clone
			}
			a.written[fieldOf(target)] = true
			for part := range ast.Preorder(n) { // x = append(x, …) does not depend on x
				if id, ok := part.(*ast.Ident); ok {
					explained[id] = true
				}
			}
		}
		if call, ok := n.(*ast.CallExpr); ok {
			var receiver ast.Expr
			if e, ok := call.Fun.(*ast.SelectorExpr); ok {
				receiver = e.X
			}
			for i, arg := range slices.Concat([]ast.Expr{receiver}, call.Args) {
				if !isUse(baseOf(arg)) {
					continue
				}
				if part, known := m.accessByArgument(fn.file, call, i-1, depth); known {
					a.add(fieldOf(arg), part)
					explained[baseOf(arg)] = true
				}
			}
		}
		if e, ok := n.(ast.Expr); ok && isUse(baseOf(e)) && !explained[baseOf(e)] {
			a.read[fieldOf(e)] = true
			explained[baseOf(e)] = true
		}
	}
	return a
}

// fieldOf is a in an expression such as &x.a.b[i]; "" if it selects no field.
func fieldOf(e ast.Expr) (field string) {
	base := baseOf(e)
	for n := range ast.Preorder(e) {
		if selector, ok := n.(*ast.SelectorExpr); ok && baseOf(selector) == base {
			field = selector.Sel.Name
		}
	}
	return field
}
