package overlay

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"strings"
)

// A patch edits one file of the standard library.
type patch struct {
	file     string // below GOROOT/src
	function string // Name or Type.Name; "": the whole file
	old, new string // every old is replaced; without old, new goes at the start of the function
}

func prepend(file, function, statement string) patch {
	return patch{file: file, function: function, new: " " + statement + ";"}
}

func prependEach(file, statement string, functions ...string) []patch {
	var all []patch
	for _, f := range functions {
		all = append(all, prepend(file, f, statement))
	}
	return all
}

func replace(file, function, old, new string) patch { return patch{file, function, old, new} }

// patchAll returns the patched files by name. Its error lists every patch point that is missing.
func patchAll(src fs.FS, patches []patch) (map[string]string, error) {
	files := map[string]string{}
	var missing []error
	for _, p := range patches {
		text, ok := files[p.file]
		if !ok {
			b, err := fs.ReadFile(src, p.file)
			if err != nil {
				missing = append(missing, err)
				continue
			}
			text = string(b)
		}
		patched, err := p.apply(text)
		if err != nil {
			missing, patched = append(missing, fmt.Errorf("%s: %w", p.file, err)), text
		}
		files[p.file] = patched
	}
	return files, errors.Join(missing...)
}

func (p patch) apply(text string) (string, error) {
	from, to := 0, len(text)
	if p.function != "" {
		var err error
		if from, to, err = body(text, p.function); err != nil {
			return "", err
		}
	}
	switch {
	case p.old == "":
		return text[:from] + p.new + text[from:], nil
	case !strings.Contains(text[from:to], p.old):
		return "", fmt.Errorf("no %q in %s", p.old, p.scope())
	}
	return text[:from] + strings.ReplaceAll(text[from:to], p.old, p.new) + text[to:], nil
}

func (p patch) scope() string {
	if p.function == "" {
		return "the file"
	}
	return "function " + p.function
}

// body returns the offsets of what lies between the braces of a function.
func body(text, function string) (from, to int, err error) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.SkipObjectResolution)
	if err != nil {
		return 0, 0, err
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Body != nil && nameOf(f) == function {
			return set.Position(f.Body.Lbrace).Offset + 1, set.Position(f.Body.Rbrace).Offset, nil
		}
	}
	return 0, 0, fmt.Errorf("no function %s", function)
}

// nameOf spells a method as Type.Name, without pointer and type parameters.
func nameOf(f *ast.FuncDecl) string {
	name := f.Name.Name
	if f.Recv == nil {
		return name
	}
	for node := range ast.Preorder(f.Recv.List[0].Type) {
		if id, ok := node.(*ast.Ident); ok {
			return id.Name + "." + name
		}
	}
	return name
}
