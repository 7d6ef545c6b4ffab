// Package instrument inserts calls of [distsim/sim/run/probe] into copies of Go sources, for simctl explain --lines.
//
// The copies behave like the originals and keep their line numbers. The rewrite needs no type information.
package instrument

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/self"
	"distsim/internal/text/phrase"
	"distsim/sim/run/probe"
)

// File returns src with probes at the start of each function, case and loop body, and for both outcomes of
// each condition and each operand of && and ||. The sites carry the given path. Generated files, files that
// use cgo and files without a site are returned unchanged.
func File(path string, src []byte) ([]byte, error) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, path, src, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	if ast.IsGenerated(file) || slices.ContainsFunc(file.Imports, isCgo) {
		return src, nil
	}
	// The hash keeps the added names apart from those of this file and of all others in the package.
	hash := sha256.Sum256(append([]byte(path+"\n"), src...))
	r := &rewriter{set: set, path: path, name: fmt.Sprintf("_p%x", hash[:6])}
	for _, d := range file.Decls {
		r.declaration(d)
	}
	if len(r.sites) == 0 {
		return src, nil
	}
	r.insert(file.Name.End(), fmt.Sprintf("; import %spkg %q", r.name, self.Prefix+"sim/run/probe"))
	return r.appendSites(r.apply(src)), nil
}

func isCgo(s *ast.ImportSpec) bool {
	path, _ := strconv.Unquote(s.Path.Value)
	return path == "C"
}

// rewriter collects the sites of one file and the text to insert for them.
type rewriter struct {
	set      *token.FileSet
	path     string
	name     string // of the added function that records a site, and the prefix of all other added names
	function string // the declaration that is being visited
	sites    []probe.Site
	edits    []edit
}

type edit struct {
	offset int
	text   string
}

// declaration visits a top-level declaration. Function literals take the name of the function or variable around them.
func (r *rewriter) declaration(d ast.Decl) {
	switch d := d.(type) {
	case *ast.FuncDecl:
		r.function = d.Name.Name
		if d.Recv.NumFields() > 0 {
			receiver, _, _ := strings.Cut(r.text(d.Recv.List[0].Type), "[")
			r.function = strings.Trim(receiver, "(*)") + "." + r.function
		}
		if d.Body != nil {
			r.hit(d.Pos(), d.Body.Lbrace, probe.Enter, "")
			ast.Inspect(d.Body, r.visit)
		}
	case *ast.GenDecl:
		for _, s := range d.Specs {
			if v, ok := s.(*ast.ValueSpec); ok && d.Tok == token.VAR {
				r.function = v.Names[0].Name
				ast.Inspect(v, r.visit)
			}
		}
	}
}

func (r *rewriter) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.GenDecl:
		return n.Tok != token.CONST
	case *ast.CallExpr: // len and cap of an array are constant only if the argument has no call
		name, ok := ast.Unparen(n.Fun).(*ast.Ident)
		return !ok || name.Name != "len" && name.Name != "cap"
	case *ast.FuncLit:
		r.hit(n.Pos(), n.Body.Lbrace, probe.Enter, "")
	case *ast.IfStmt:
		r.condition(n.Cond, "")
	case *ast.ForStmt:
		if n.Cond != nil {
			r.condition(n.Cond, "")
		}
		r.hit(n.Pos(), n.Body.Lbrace, probe.Loop, "")
	case *ast.RangeStmt:
		r.hit(n.Pos(), n.Body.Lbrace, probe.Loop, "")
	case *ast.SwitchStmt:
		r.taglessCases(n)
	case *ast.CaseClause:
		r.hit(n.Pos(), n.Colon, probe.Case, r.caseText(n))
	case *ast.CommClause:
		r.hit(n.Pos(), n.Colon, probe.Case, cmp.Or(r.text(n.Comm), "default"))
	case *ast.BinaryExpr:
		r.operands(n)
	}
	return true
}

func (r *rewriter) taglessCases(s *ast.SwitchStmt) {
	if s.Tag != nil {
		return
	}
	for _, c := range s.Body.List {
		for _, e := range c.(*ast.CaseClause).List {
			r.condition(e, "==(0==0)") // such a case is compared with true, so it may be an interface
		}
	}
}

// operands probes the operands of && and ||. In a && b && c, those are a, b and c, but not a && b.
func (r *rewriter) operands(e *ast.BinaryExpr) {
	if e.Op != token.LAND && e.Op != token.LOR {
		return
	}
	for _, operand := range []ast.Expr{e.X, e.Y} {
		if chain, ok := ast.Unparen(operand).(*ast.BinaryExpr); !ok || chain.Op != e.Op {
			r.condition(operand, "")
		}
	}
}

// condition rewrites e to ((e) && hit(true) == 0 || hit(false) != 0). The comparisons are untyped, so the result
// has the type of e, whether that is bool, a named type or untyped. Passing e through a function would change it.
func (r *rewriter) condition(e ast.Expr, suffix string) {
	text := r.text(ast.Unparen(e))
	yes := r.site(e.Pos(), probe.True, text)
	no := r.site(e.Pos(), probe.False, text)
	r.insert(e.Pos(), "((")
	r.insert(e.End(), fmt.Sprintf(")%s&&%s==0||%s!=0)", suffix, yes, no))
}

// hit adds a site at a position, and records it after the brace or colon that opens its statements.
func (r *rewriter) hit(at, opener token.Pos, kind probe.Kind, text string) {
	r.insert(opener+1, r.site(at, kind, text)+";")
}

// site adds a site, and returns the call that records it.
func (r *rewriter) site(at token.Pos, kind probe.Kind, text string) string {
	line := r.set.PositionFor(at, false).Line // in this file, whatever a //line directive says
	r.sites = append(r.sites, probe.Site{File: r.path, Line: line, Func: r.function, Kind: kind, Text: text})
	return fmt.Sprintf("%s(%d)", r.name, len(r.sites)-1)
}

func (r *rewriter) caseText(c *ast.CaseClause) string {
	var values []string
	for _, e := range c.List {
		values = append(values, r.text(e))
	}
	return cmp.Or(shorten(strings.Join(values, ", ")), "default")
}

// text returns the source of a node on one line, without comments.
func (r *rewriter) text(n ast.Node) string {
	if n == nil {
		return ""
	}
	var b strings.Builder
	_ = printer.Fprint(&b, r.set, n) // a Builder cannot fail
	return shorten(strings.Join(strings.Fields(b.String()), " "))
}

func shorten(text string) string { return phrase.Cut(text, 120) }

func (r *rewriter) insert(at token.Pos, text string) {
	r.edits = append(r.edits, edit{r.set.PositionFor(at, false).Offset, text})
}

// apply makes the edits. Of nested conditions that end at one offset, the inner one was visited last and closes first.
func (r *rewriter) apply(src []byte) []byte {
	slices.Reverse(r.edits)
	slices.SortStableFunc(r.edits, func(a, b edit) int { return a.offset - b.offset })
	var out []byte
	done := 0
	for _, e := range r.edits {
		out = append(append(out, src[done:e.offset]...), e.text...)
		done = e.offset
	}
	return append(out, src[done:]...)
}

// support ends an instrumented file, with the added name in place of $. It uses no predeclared name, because
// a package may redefine those. The interface hides $first from the analysis of initialization order, which
// would otherwise delay every variable whose initializer reaches a probe. Probes are off until then.
const support = `
type $file struct{}

func ($file) first() $pkg.ID { return $first }

func $(site $pkg.ID) $pkg.ID {
	$pkg.Hit(interface{ first() $pkg.ID }($file{}).first() + site)
	return 0
}

var $first = $pkg.Register([]$pkg.Site{
`

func (r *rewriter) appendSites(out []byte) []byte {
	out = append(out, strings.ReplaceAll(support, "$", r.name)...)
	for _, s := range r.sites {
		out = fmt.Appendf(out, "\t{File: %q, Line: %d, Func: %q, Kind: %d, Text: %q},\n", s.File, s.Line, s.Func, s.Kind, s.Text)
	}
	return append(out, "})\n"...)
}
