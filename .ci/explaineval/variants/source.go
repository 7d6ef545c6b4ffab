package variants

import (
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/internal/self"
)

// source is a parsed file, and the edits to make to its text. No edit moves a line.
type source struct {
	path  string
	text  []byte
	set   *token.FileSet
	file  *ast.File
	edits []edit
}

type edit struct {
	from, to int
	text     string
}

func parse(path string, text []byte) (*source, error) {
	s := &source{path: path, text: text, set: token.NewFileSet()}
	var err error
	s.file, err = parser.ParseFile(s.set, path, text, parser.SkipObjectResolution)
	return s, err
}

func (s *source) offset(at token.Pos) int { return s.set.PositionFor(at, false).Offset }

func (s *source) insert(at token.Pos, text string) {
	s.edits = append(s.edits, edit{s.offset(at), s.offset(at), text})
}

func (s *source) replace(n ast.Node, text string) {
	from, to := s.offset(n.Pos()), s.offset(n.End())
	s.edits = append(s.edits, edit{from, to, text + strings.Repeat("\n", strings.Count(string(s.text[from:to]), "\n"))})
}

func (s *source) edited() []byte {
	slices.SortStableFunc(s.edits, func(a, b edit) int { return a.from - b.from })
	var out []byte
	done := 0
	for _, e := range s.edits {
		out = append(append(out, s.text[done:e.from]...), e.text...)
		done = e.to
	}
	return append(out, s.text[done:]...)
}

// importSwitch imports package bugswitch, whether or not the file uses it.
func (s *source) importSwitch() {
	s.insert(s.file.Name.End(), `; import "`+self.Prefix+`testdata/bugswitch"`)
	s.edits = append(s.edits, edit{len(s.text), len(s.text), "\nvar _ = bugswitch.On\n"})
}

// code is the text of a node without its comments and layout.
func code(n ast.Node) string {
	var b strings.Builder
	_ = printer.Fprint(&b, token.NewFileSet(), n) // a Builder cannot fail
	return b.String()
}

// decl is a top-level function, method, type, constant or variable.
type decl struct {
	in   *source
	node ast.Node // *ast.FuncDecl, *ast.TypeSpec or *ast.ValueSpec
	name string   // without the receiver
	code string   // of a constant that depends on its place in a group: that of the group up to it
	iota bool     // such a constant
}

// decls are the declarations of some files by key, such as Node.onVote.
type decls map[string]*decl

func (all decls) keys() []string { return slices.Sorted(maps.Keys(all)) }

func (all decls) add(s *source) {
	for _, d := range s.file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			all[funcKey(d)] = &decl{in: s, node: d, name: d.Name.Name, code: code(d)}
		case *ast.GenDecl:
			all.addSpecs(s, d)
		}
	}
	delete(all, "_")
}

func (all decls) addSpecs(s *source, d *ast.GenDecl) {
	group := ""
	for _, spec := range d.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			all[spec.Name.Name] = &decl{in: s, node: spec, name: spec.Name.Name, code: code(spec)}
		case *ast.ValueSpec:
			group += code(spec) + "\n"
			for _, name := range spec.Names {
				v := &decl{in: s, node: spec, name: name.Name, code: code(spec)}
				if v.iota = d.Tok == token.CONST && (spec.Values == nil || strings.Contains(v.code, "iota")); v.iota {
					v.code = group
				}
				all[name.Name] = v
			}
		}
	}
}

// funcKey names a function with its receiver, as in Node.onVote.
func funcKey(d *ast.FuncDecl) string {
	if d.Recv.NumFields() == 0 {
		return d.Name.Name
	}
	receiver, _, _ := strings.Cut(code(d.Recv.List[0].Type), "[")
	return strings.Trim(receiver, "(*)") + "." + d.Name.Name
}

// signature is the types of a function's receiver, parameters and results.
func signature(d *ast.FuncDecl) string {
	var b strings.Builder
	for _, list := range []*ast.FieldList{d.Recv, d.Type.TypeParams, d.Type.Params, d.Type.Results} {
		if b.WriteString(";"); list == nil {
			continue
		}
		for _, f := range list.List {
			b.WriteString(strings.Repeat(code(f.Type)+",", max(1, len(f.Names))))
		}
	}
	return b.String()
}

// closures is the code of the function literals in a node.
func closures(n ast.Node) (all []string) {
	for n := range ast.Preorder(n) {
		if lit, ok := n.(*ast.FuncLit); ok {
			all = append(all, code(lit))
		}
	}
	return all
}

// fields are the types of a struct's fields by name; nil if the node declares no struct.
func fields(n ast.Node) map[string]ast.Expr {
	spec, ok := n.(*ast.TypeSpec)
	if !ok {
		return nil
	}
	st, ok := spec.Type.(*ast.StructType)
	if !ok {
		return nil
	}
	all := map[string]ast.Expr{}
	for _, f := range st.Fields.List {
		if f.Names == nil {
			all[embedded+code(f.Type)] = f.Type
		}
		for _, name := range f.Names {
			all[name.Name] = f.Type
		}
	}
	return all
}

const embedded = "embedded "

// dropUnusedImports blanks the imports that a file does not use. It takes a package's name from its path.
func dropUnusedImports(name string, text []byte) ([]byte, error) {
	s, err := parse(name, text)
	if err != nil {
		return nil, err
	}
	used := map[string]bool{}
	for n := range ast.Preorder(s.file) {
		if sel, ok := n.(*ast.SelectorExpr); ok {
			used[code(sel.X)] = true
		}
	}
	for _, spec := range s.file.Imports {
		as := path.Base(strings.TrimSuffix(strings.Trim(spec.Path.Value, `"`), "/v2"))
		if spec.Name != nil {
			as = spec.Name.Name
		}
		if !used[as] {
			s.replace(spec, "_ "+spec.Path.Value)
		}
	}
	return s.edited(), nil
}
