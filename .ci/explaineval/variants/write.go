package variants

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// dispatcher is an original file with the switches and the added fields.
func (m *Merger) dispatcher(original *source) ([]byte, error) {
	s, err := parse(original.path, original.text)
	if err != nil {
		return nil, err
	}
	dir, all := path.Dir(s.path), decls{}
	all.add(s)
	changes := slices.DeleteFunc(slices.Clone(m.changes), func(c *change) bool { return c.dir != dir })
	for key, d := range all {
		switch n := d.node.(type) {
		case *ast.FuncDecl:
			s.dispatch(n, slices.DeleteFunc(slices.Clone(changes), func(c *change) bool { return !c.switched[key] }))
		case *ast.TypeSpec:
			s.addFields(n, changes)
		}
	}
	for n := range ast.Preorder(s.file) {
		if e, constant := flagTest(n); m.flags[dir+"."+constant] != 0 {
			s.replace(e, fmt.Sprintf("bugswitch.On(%d) %v true", m.flags[dir+"."+constant], e.Op))
		}
	}
	if len(s.edits) > 0 {
		s.importSwitch()
	}
	return s.edited(), nil
}

// dispatch starts a function with a call of each of its variants.
func (s *source) dispatch(f *ast.FuncDecl, changes []*change) {
	if len(changes) == 0 {
		return
	}
	callee, types := f.Name.Name, ""
	if f.Recv != nil {
		callee = s.arguments(f.Recv, "_receiver") + "." + callee
	}
	if f.Type.TypeParams != nil {
		types = "[" + s.arguments(f.Type.TypeParams, "_type") + "]"
	}
	arguments := s.arguments(f.Type.Params, "_argument")
	for _, c := range changes {
		call := callee + c.suffix() + types + "(" + arguments + ")"
		if f.Type.Results.NumFields() > 0 {
			call = "return " + call
		} else {
			call += "; return"
		}
		s.insert(f.Body.Lbrace+1, fmt.Sprintf("if bugswitch.On(%d) { %s };", c.bug, call))
	}
}

// arguments passes parameters on, and names those that have no name.
func (s *source) arguments(list *ast.FieldList, prefix string) string {
	var all []string
	fresh := func() string { return fmt.Sprint(prefix, len(all)) }
	for _, f := range list.List {
		if f.Names == nil {
			s.insert(f.Pos(), fresh()+" ")
			all = append(all, fresh())
		}
		for _, id := range f.Names {
			name := id.Name
			if name == "_" {
				name = fresh()
				s.replace(id, name)
			}
			all = append(all, name)
		}
		if _, ok := f.Type.(*ast.Ellipsis); ok {
			all[len(all)-1] += "..."
		}
	}
	return strings.Join(all, ", ")
}

// addFields declares added fields by aliases, because this file may lack the imports of their types.
func (s *source) addFields(spec *ast.TypeSpec, changes []*change) {
	for _, c := range changes {
		for _, f := range c.newFields {
			if f.of == spec.Name.Name {
				s.insert(spec.Type.(*ast.StructType).Fields.Opening+1, fmt.Sprintf("%s %s;", f.name, f.alias()))
			}
		}
	}
}

func (f field) alias() string { return "_" + f.of + "_" + f.name }

// files are the patched package's files that have a variant or an added field.
func (c *change) files() (all []*source) {
	for _, key := range c.after.keys() {
		s := c.after[key].in
		grown := slices.ContainsFunc(c.newFields, func(f field) bool { return f.of == key })
		if (c.copied(key) || grown) && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

// variant is the part of a patched file that differs from the original, under other names.
func (m *Merger) variant(c *change, patched *source) ([]byte, error) {
	text, err := dropUnusedImports(patched.path, c.excerpt(patched))
	if err != nil {
		return nil, err
	}
	s, err := parse(patched.path, text)
	if err != nil {
		return nil, err
	}
	for _, d := range s.file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && c.switched[funcKey(f)] {
			s.insert(f.Name.End(), c.suffix())
			s.insert(f.Body.Lbrace+1, "defer bugswitch.Exit(bugswitch.Enter());")
		}
		for _, id := range c.uses(d) {
			s.insert(id.End(), c.suffix())
		}
	}
	s.importSwitch()
	return s.edited(), nil
}

// excerpt blanks the declarations that the variants share with the original.
func (c *change) excerpt(patched *source) []byte {
	s := *patched
	kept := map[ast.Node]bool{}
	for key, d := range c.after {
		kept[d.node] = kept[d.node] || c.copied(key)
	}
	for _, d := range s.file.Decls {
		group, isGroup := d.(*ast.GenDecl)
		switch {
		case !isGroup && !kept[d]:
			s.replace(d, "")
		case !isGroup || group.Tok == token.IMPORT:
		case !slices.ContainsFunc(group.Specs, func(spec ast.Spec) bool { return kept[spec] }):
			s.replace(d, "")
		default:
			for _, spec := range group.Specs {
				if !kept[spec] {
					s.replace(spec, "")
				}
			}
		}
	}
	text := append(s.edited(), '\n')
	for _, f := range c.newFields {
		if d := c.after[f.of]; d.in == patched {
			text = fmt.Appendf(text, "type %s = %s\n", f.alias(), code(fields(d.node)[f.name]))
		}
	}
	return text
}
