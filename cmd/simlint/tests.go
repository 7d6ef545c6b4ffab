package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"distsim/internal/self"
)

// loadTests loads the packages again with their tests, where a protocol may be written as
// well. distsim's own tests are left out: some break the rules to see what happens.
func loadTests(dir string, pkgs []*packages.Package) ([]*packages.Package, error) {
	var tested []string
	for _, p := range pkgs {
		files, _ := fs.Glob(os.DirFS(p.Dir), "*_test.go")
		if len(files) > 0 && !ours(p.PkgPath) {
			tested = append(tested, p.PkgPath)
		}
	}
	if len(tested) == 0 {
		return nil, nil
	}
	all, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax | packages.NeedModule | packages.NeedForTest, Dir: dir, Tests: true}, tested...)
	if err != nil {
		return nil, err
	}
	tests := slices.DeleteFunc(all, func(p *packages.Package) bool { return p.ForTest == "" })
	return tests, broken(tests)
}

// span is a stretch of source code.
type span struct{ from, to token.Pos }

// insideSimulation says which code of tests runs in a simulation: functions that take a
// *sim.Env or a *sim.Proc, and the other methods of types that have such a method. The rest of
// a test may ask the machine what it likes.
func insideSimulation(p *packages.Package) func(token.Pos) bool {
	var spans []span
	nodes := map[types.Object]bool{}
	eachFunction(p, func(f ast.Node, signature *ast.FuncType, receiver types.Object) {
		if takesEnv(p.TypesInfo, signature) {
			spans = append(spans, span{f.Pos(), f.End()})
			nodes[receiver] = receiver != nil
		}
	})
	eachFunction(p, func(f ast.Node, _ *ast.FuncType, receiver types.Object) {
		if nodes[receiver] {
			spans = append(spans, span{f.Pos(), f.End()})
		}
	})
	return func(at token.Pos) bool {
		return slices.ContainsFunc(spans, func(s span) bool { return s.from <= at && at < s.to })
	}
}

// eachFunction visits the functions in test files, with the types of their receivers.
func eachFunction(p *packages.Package, visit func(f ast.Node, signature *ast.FuncType, receiver types.Object)) {
	for _, file := range p.Syntax {
		if !strings.HasSuffix(p.Fset.Position(file.Pos()).Filename, "_test.go") {
			continue
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch f := n.(type) {
			case *ast.FuncDecl:
				visit(f, f.Type, receiverOf(p.TypesInfo, f))
			case *ast.FuncLit:
				visit(f, f.Type, nil)
			}
			return true
		})
	}
}

// receiverOf is the type that a method belongs to, or nil.
func receiverOf(info *types.Info, f *ast.FuncDecl) types.Object {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return nil
	}
	if named := namedType(info.TypeOf(f.Recv.List[0].Type)); named != nil {
		return named.Obj()
	}
	return nil
}

func takesEnv(info *types.Info, f *ast.FuncType) bool {
	return slices.ContainsFunc(f.Params.List, func(param *ast.Field) bool {
		named := namedType(info.TypeOf(param.Type))
		if named == nil || named.Obj().Pkg() == nil || named.Obj().Pkg().Path() != self.Prefix+"sim" {
			return false
		}
		return named.Obj().Name() == "Env" || named.Obj().Name() == "Proc"
	})
}

// namedType is the type itself, or what it points to.
func namedType(t types.Type) *types.Named {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	named, _ := t.(*types.Named)
	return named
}
