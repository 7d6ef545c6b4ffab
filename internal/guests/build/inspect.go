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

// sourcesFormat lists the name of each package that was asked for, and the sources of all but the standard library.
const sourcesFormat = `{{if not .DepOnly}}name {{.Name}}
{{end}}{{if not .Standard}}source {{.Dir}}
{{with .Module}}source {{.GoMod}}
{{end}}{{range .EmbedFiles}}source {{$.Dir}}/{{.}}
{{end}}{{end}}`

// inspect checks that the package is a program. It also tells go test which files and variables the program is made of.
func (j *job) inspect() error {
	if j.Test { // the running binary is made of the same sources
		return nil
	}
	out, err := j.run("list", "-e", "-deps", "-buildvcs=false", "-tags", j.tags(), "-f", sourcesFormat, j.Package)
	if err != nil {
		return err
	}
	sources := slices.Clone(j.tools.moduleFiles)
	for line := range strings.Lines(string(out)) {
		switch what, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " "); {
		case what == "name" && value != "main":
			return fmt.Errorf("%s is package %s, not a program; name a main package, or call the library from a guest.Func", j.Package, value)
		case what == "source":
			sources = append(sources, value)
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
func (j *job) cgoPackages() []string {
	out, _ := j.tools.run(j.Dir, j.withCgo(), "list", "-deps", fmt.Sprint("-test=", j.Test), "-buildvcs=false", "-tags", j.tags(),
		"-f", `{{if and .CgoFiles (not .Standard)}}{{.ImportPath}}{{end}}`, j.Package) // the build reports an error
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' })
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
