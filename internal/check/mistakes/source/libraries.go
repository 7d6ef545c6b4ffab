package source

import (
	"context"
	"fmt"
	"go/token"
	"sync"
	"time"

	"distsim/internal/golist"
)

// dependencies are the packages that the test links.
var dependencies = sync.OnceValue(func() []golist.Package {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	listed, _ := golist.In(ctx, startDir, "GOPROXY=off").List("ImportPath,Dir,Standard,Module,Imports,GoFiles", "-e", "-deps", "-test", ".") // without sources there is no hint
	return listed
})

// withLibraries is the main module with the packages that its test imports from other modules, apart from Go's and distsim's.
var withLibraries = sync.OnceValue(func() *module {
	own := mainModule()
	m := &module{root: own.root, path: own.path, tested: own.tested, fset: token.NewFileSet(), packages: map[string]*pkg{}, libraries: map[string]string{}}
	for _, p := range dependencies() {
		if !p.Standard && !p.Module.Main && !IsDistsim(p.Path()) {
			m.libraries[p.Path()] = p.Dir
		}
	}
	return m
})

// LibraryCalls scans the node's code again, and follows it into libraries. It lists their uses of the real clock and
// of global randomness, the nearest first. It runs go list, so it is only for a run that did not repeat.
func (r *Report) LibraryCalls() []string {
	return withLibraries().scan(r.roots, r.constructor, false).libraryCalls
}

// noteLibraryCall takes the use of a real function in a file of a library.
func (s *scan) noteLibraryCall(k kind, f *file, at token.Pos, function string) {
	if k == realClock || k == realRandom {
		s.libraryCalls = append(s.libraryCalls, fmt.Sprintf("%s in package %s (%s:%d)", function, f.pkg.path, f.name, s.fset.Position(at).Line))
	}
}
