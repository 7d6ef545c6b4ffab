package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

type mutant struct {
	id      int    // from 1
	name    string // its function and change, without a line number
	place   string // file:line
	outcome outcome
}

// A mutator puts a switch around each site of a mutant. It keeps all code on its line.
type mutator struct {
	switches string
	mutants  []*mutant
	names    map[string]int

	// These describe the current file and function.
	file     *token.File
	source   []byte
	edits    []edit
	function string
}

type edit struct {
	from, to token.Pos
	text     string
	order    int // among the edits at one position
}

// mutateFiles returns the mutants, and the sources of an overlay by their paths.
func mutateFiles(o options) ([]*mutant, map[string]string, error) {
	m := &mutator{switches: o.switches, names: map[string]int{}}
	sources := map[string]string{}
	for _, path := range o.files {
		if !filepath.IsAbs(path) {
			path = filepath.Join(o.folder, path)
		}
		source, err := os.ReadFile(path)
		if err != nil {
			return nil, nil, err
		}
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, path, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, nil, err
		}
		m.file, m.source, m.edits = fset.File(file.Pos()), source, nil
		m.mutateFile(file)
		sources[path] = m.edited()
		// The name of this file ends in _test.go if the name of the package ends in _test.
		sources[filepath.Join(filepath.Dir(path), "mutants_of_"+file.Name.Name+".go")] = fmt.Sprintf(support, file.Name.Name)
	}
	return m.mutants, sources, nil
}

func (m *mutator) mutateFile(file *ast.File) {
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			m.function = decl.Name.Name
			if decl.Recv != nil {
				m.function = strings.TrimPrefix(types.ExprString(decl.Recv.List[0].Type), "*") + "." + m.function
			}
			if decl.Body != nil {
				m.body(decl.Type, decl.Body)
			}
		case *ast.GenDecl:
			m.function = "var"
			m.walk(decl, nil)
		}
	}
}

func (m *mutator) body(signature *ast.FuncType, body *ast.BlockStmt) {
	var last ast.Stmt
	if signature.Results != nil && len(body.List) > 0 {
		last = body.List[len(body.List)-1]
	}
	m.walk(body, last)
}

// walk mutates all within a node. If the function has results, last is the statement that must end it.
func (m *mutator) walk(root ast.Node, last ast.Stmt) {
	if root == nil {
		return
	}
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GenDecl:
			return n.Tok == token.VAR
		case *ast.FuncLit:
			m.body(n.Type, n.Body)
		case *ast.IfStmt:
			m.ifStatement(n, last)
		case *ast.ForStmt:
			m.walk(n.Init, last)
			m.condition(n.Cond, true, false)
			m.walk(n.Post, last)
			m.walk(n.Body, last)
		case *ast.SwitchStmt:
			m.switchStatement(n, last)
		case *ast.BlockStmt:
			m.statements(n.List, last)
		case *ast.CaseClause:
			m.statements(n.Body, last)
		case *ast.CommClause:
			m.statements(n.Body, last)
		case *ast.BinaryExpr:
			if n.Op.Precedence() > token.EQL.Precedence() { // arithmetic
				return true
			}
			m.condition(n, true, false)
		default:
			return true
		}
		return false
	})
}

func (m *mutator) ifStatement(n *ast.IfStmt, last ast.Stmt) {
	m.walk(n.Init, last)
	value, fixed := m.fixed(n.Cond)
	m.condition(n.Cond, true, false)
	switch {
	case fixed && !value:
	case !fixed && n.Else == nil && len(n.Body.List) == 1: // to delete it would be to force the condition
		m.walk(n.Body.List[0], last)
	default:
		m.walk(n.Body, last)
	}
	if !fixed || !value {
		m.walk(n.Else, last)
	}
}

func (m *mutator) switchStatement(n *ast.SwitchStmt, last ast.Stmt) {
	m.walk(n.Init, last)
	m.walk(n.Tag, last)
	for _, clause := range n.Body.List {
		clause := clause.(*ast.CaseClause)
		possible := clause.List == nil
		for _, e := range clause.List {
			value, fixed := m.fixed(e)
			possible = possible || !m.isSwitch(n.Tag) && (value || !fixed)
			if n.Tag == nil {
				m.condition(e, true, false)
			}
		}
		if possible {
			m.statements(clause.Body, last)
		}
	}
}

func (m *mutator) statements(list []ast.Stmt, last ast.Stmt) {
	for _, s := range list {
		if isDeletable(s, last != nil && s.Pos() >= last.Pos()) {
			id := m.add(s, "delete "+m.quote(s))
			m.wrap(s, fmt.Sprintf("if !mutantIs(%d) { ", id), " }")
		}
		m.walk(s, last)
	}
}

// isDeletable reports whether the code compiles without a statement, which may be part of what ends its function.
func isDeletable(s ast.Stmt, atEnd bool) bool {
	switch s := s.(type) {
	case *ast.IncDecStmt, *ast.SendStmt, *ast.GoStmt, *ast.DeferStmt:
		return true
	case *ast.AssignStmt:
		return s.Tok != token.DEFINE
	case *ast.BranchStmt:
		return s.Tok == token.BREAK || s.Tok == token.CONTINUE
	case *ast.ReturnStmt:
		return !atEnd
	case *ast.ExprStmt:
		return !atEnd || !strings.HasPrefix(types.ExprString(s.X), "panic(")
	}
	return false
}

var movedBoundary = map[token.Token]token.Token{token.LSS: token.LEQ, token.LEQ: token.LSS, token.GTR: token.GEQ, token.GEQ: token.GTR}

// condition forces a boolean expression to each of the values, and mutates its parts.
func (m *mutator) condition(e ast.Expr, values ...bool) {
	if _, fixed := m.fixed(e); e == nil || fixed {
		return
	}
	e = ast.Unparen(e)
	for _, value := range values {
		id := m.add(e, fmt.Sprintf("force %s to %t", m.quote(e), value))
		m.wrap(e, fmt.Sprintf("mutantForce(%d, %t, bool(", id, value), "))")
	}
	switch e := e.(type) {
	case *ast.UnaryExpr:
		m.condition(e.X)
	case *ast.BinaryExpr:
		m.binary(e)
	default:
		m.walk(e, nil)
	}
}

func (m *mutator) binary(e *ast.BinaryExpr) {
	if e.Op == token.LAND || e.Op == token.LOR {
		operands := m.operands(e, e.Op)
		var dropped []bool
		if len(operands) > 1 { // to drop the only one would be to force the whole
			dropped = []bool{e.Op == token.LAND}
		}
		for _, operand := range operands {
			m.condition(operand, dropped...)
		}
		return
	}
	if moved, ok := movedBoundary[e.Op]; ok {
		id := m.add(e, fmt.Sprintf("use %s in %s", moved, m.quote(e)))
		m.wrap(e, fmt.Sprintf("mutantCompare(%d, %q, ", id, e.Op), ")")
		m.edits = append(m.edits, edit{e.OpPos, e.OpPos + token.Pos(len(e.Op.String())), ",", 0})
	}
	m.walk(e.X, nil)
	m.walk(e.Y, nil)
}

// operands lists those of a chain of && or of ||, without the switches.
func (m *mutator) operands(e ast.Expr, op token.Token) []ast.Expr {
	if _, fixed := m.fixed(e); fixed {
		return nil
	}
	if chain, ok := ast.Unparen(e).(*ast.BinaryExpr); ok && chain.Op == op {
		return append(m.operands(chain.X, op), m.operands(chain.Y, op)...)
	}
	return []ast.Expr{e}
}

// fixed returns the value that a condition always has while no planted bug is selected.
func (m *mutator) fixed(e ast.Expr) (value, ok bool) {
	b, ok := ast.Unparen(e).(*ast.BinaryExpr)
	if !ok {
		return false, false
	}
	if b.Op == token.LAND || b.Op == token.LOR {
		decisive := b.Op == token.LOR
		x, xFixed := m.fixed(b.X)
		y, yFixed := m.fixed(b.Y)
		if xFixed && x == decisive || yFixed && y == decisive {
			return decisive, true
		}
		return !decisive, xFixed && yFixed
	}
	literal, ok := b.Y.(*ast.BasicLit)
	return ok && (literal.Value == `""`) == (b.Op == token.EQL), ok && m.isSwitch(b.X)
}

func (m *mutator) isSwitch(e ast.Expr) bool {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		e = selector.Sel
	}
	name, ok := e.(*ast.Ident)
	return ok && name.Name == m.switches
}

// add returns the id of a new mutant. Equal changes within a function are numbered.
func (m *mutator) add(n ast.Node, change string) int {
	name := m.function + ": " + change
	m.names[name]++
	if count := m.names[name]; count > 1 {
		name += fmt.Sprintf(" #%d", count)
	}
	place := fmt.Sprintf("%s:%d", filepath.Base(m.file.Name()), m.file.Line(n.Pos()))
	m.mutants = append(m.mutants, &mutant{id: len(m.mutants) + 1, name: name, place: place})
	return len(m.mutants)
}

func (m *mutator) quote(n ast.Node) string {
	text := m.source[m.file.Offset(n.Pos()):m.file.Offset(n.End())]
	return "`" + strings.Join(strings.Fields(string(text)), " ") + "`"
}

// wrap puts text around a node, inside of what earlier calls have put there.
func (m *mutator) wrap(n ast.Node, before, after string) {
	depth := len(m.edits) + 1
	m.edits = append(m.edits, edit{n.Pos(), n.Pos(), " " + before, depth}, edit{n.End(), n.End(), after, -depth})
}

func (m *mutator) edited() string {
	slices.SortFunc(m.edits, func(a, b edit) int { return cmp.Or(cmp.Compare(a.from, b.from), a.order-b.order) })
	var b strings.Builder
	done := 0
	for _, e := range m.edits {
		b.Write(m.source[done:m.file.Offset(e.from)])
		b.WriteString(e.text)
		done = m.file.Offset(e.to)
	}
	b.Write(m.source[done:])
	return b.String()
}
