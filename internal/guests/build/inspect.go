package build

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/testcache"
)

// inspect checks that the package is a program. It also tells go test which files and variables the program is made of.
func (j *job) inspect() error {
	if j.Test { // the running binary is made of the same sources
		return nil
	}
	all, err := j.dependencies(j.env, "Name,Dir,DepOnly,Standard,Module,EmbedFiles", "-e")
	if err != nil {
		return err
	}
	sources := slices.Clone(j.tools.moduleFiles)
	for _, p := range all {
		if !p.DepOnly && p.Name != "main" {
			return fmt.Errorf("%s is package %s, not a program; name a main package, or call the library from a guest.Func", j.Package, p.Name)
		}
		if p.Standard {
			continue
		}
		sources = append(sources, p.Dir, p.Module.GoMod)
		for _, name := range p.EmbedFiles {
			sources = append(sources, filepath.Join(p.Dir, name))
		}
	}
	slices.Sort(sources)
	for _, path := range slices.Compact(sources) {
		if filepath.IsAbs(path) && !j.tools.inModuleCache(path) && !strings.HasPrefix(path, filepath.Dir(j.output)) { // the others never change
			testcache.Depend(path)
		}
	}
	_, _ = os.Getenv("GOFLAGS"), os.Getenv("GOWORK") // go test notes the variables that are read
	return nil
}

// cgoPackages lists those of the program that have C code if cgo is enabled.
func (j *job) cgoPackages() (paths []string) {
	all, _ := j.dependencies(j.withCgo(), "ImportPath,Standard,CgoFiles", fmt.Sprint("-test=", j.Test)) // the build reports an error
	for _, p := range all {
		if len(p.CgoFiles) > 0 && !p.Standard {
			paths = append(paths, p.ImportPath)
		}
	}
	return paths
}

func (j *job) withCgo() []string { return append([]string{"CGO_ENABLED=1"}, j.env...) }

// needsCgo explains a failed build, if the program uses cgo and builds with it.
func (j *job) needsCgo() error {
	packages := j.cgoPackages()
	if len(packages) == 0 {
		return nil
	}
	// A mistake in the Go code of a program whose cgo is optional has a better message.
	if _, err := j.tools.run(j.Dir, j.withCgo(), "vet", "-assign", j.Package); err != nil && !strings.Contains(err.Error(), "C compiler") {
		return nil
	}
	return guests.NeedsCgo(fmt.Sprintf("%s needs cgo (in %s), which a Go guest cannot use; replace that with a package in pure Go, for example behind "+
		"the build constraint !cgo, or run go build and give the executable to guest.Native",
		j.Package, strings.Join(packages, ", ")))
}
