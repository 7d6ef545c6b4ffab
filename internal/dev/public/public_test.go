package public

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite "+list)

const (
	root = "../../../"
	list = "testdata/public.txt"
)

func TestPublicNames(t *testing.T) {
	got, err := publicNames(os.DirFS(root))
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(root+list, []byte(strings.Join(got, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(root + list)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Fields(string(text))
	const remedy = "run go test ./internal/dev/public -update"
	if added := without(got, want); len(added) > 0 {
		t.Errorf("%s lacks these names:\n%s\nEach addition is a decision, because users will depend on it. "+
			"Unexport the name, or move it under internal. If users need it, %s", list, strings.Join(added, "\n"), remedy)
	}
	if removed := without(want, got); len(removed) > 0 {
		t.Errorf("these names of %s are gone:\n%s\nIf the manual shows one, add an upgrade step to CHANGELOG.md. Then %s",
			list, strings.Join(removed, "\n"), remedy)
	}
}

func without(all, others []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(others, name) })
}

// publicNames lists the exported names of a module's importable packages on all platforms, such as sim.World.Now.
func publicNames(module fs.FS) ([]string, error) {
	var all []string
	err := fs.WalkDir(module, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case d.IsDir() && !importable(module, name):
			return fs.SkipDir
		case d.IsDir() || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(module, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		if err != nil || file.Name.Name == "main" {
			return err
		}
		for _, declared := range declaredIn(file) {
			if !slices.ContainsFunc(strings.Split(declared, "."), func(part string) bool { return !token.IsExported(part) }) {
				all = append(all, path.Dir(name)+"."+declared)
			}
		}
		return nil
	})
	slices.Sort(all)
	return slices.Compact(all), err
}

// importable reports whether a folder may hold packages of this module that users can import.
func importable(module fs.FS, dir string) bool {
	name := path.Base(dir)
	_, noModule := fs.Stat(module, dir+"/go.mod")
	return noModule != nil && name != "internal" && name != "testdata" && name[0] != '.' && name[0] != '_'
}

// declaredIn lists the top-level names of a file, and its methods and fields as Type.Name.
func declaredIn(file *ast.File) (names []string) {
	for _, decl := range file.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			if d.Recv == nil {
				names = append(names, d.Name.Name)
			} else {
				names = append(names, typeName(d.Recv.List[0].Type)+"."+d.Name.Name)
			}
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				names = append(names, declaredBy(spec)...)
			}
		}
	}
	return names
}

func declaredBy(spec ast.Spec) (names []string) {
	switch s := spec.(type) {
	case *ast.ValueSpec:
		for _, id := range s.Names {
			names = append(names, id.Name)
		}
	case *ast.TypeSpec:
		names = append(names, s.Name.Name)
		for _, member := range members(s.Type) {
			if len(member.Names) == 0 {
				names = append(names, s.Name.Name+"."+typeName(member.Type))
			}
			for _, id := range member.Names {
				names = append(names, s.Name.Name+"."+id.Name)
			}
		}
	}
	return names
}

// members are the fields of a struct, or the methods of an interface.
func members(typ ast.Expr) []*ast.Field {
	switch t := typ.(type) {
	case *ast.StructType:
		return t.Fields.List
	case *ast.InterfaceType:
		return t.Methods.List
	}
	return nil
}

// typeName is the name of the type of a receiver or an embedded field.
func typeName(typ ast.Expr) string {
	switch t := typ.(type) {
	case *ast.Ident:
		return t.Name
	case *ast.SelectorExpr:
		return t.Sel.Name
	case *ast.StarExpr:
		return typeName(t.X)
	case *ast.IndexExpr:
		return typeName(t.X)
	case *ast.IndexListExpr:
		return typeName(t.X)
	}
	return ""
}
