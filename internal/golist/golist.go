// Package golist asks go list about packages.
package golist

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"

	"distsim/internal/child"
)

// A Package has those fields of go help list that distsim reads.
type Package struct {
	ImportPath, Name, Dir, DefaultGODEBUG string
	Standard, DepOnly                     bool
	Module                                Module // zero if it has none
	Match, Imports                        []string
	Error                                 *struct{ Err string } // with -e

	GoFiles, TestGoFiles, XTestGoFiles                                []string
	CgoFiles, CFiles, CXXFiles, HFiles, SFiles, SysoFiles, EmbedFiles []string
}

// A Module is that of a package.
type Module struct {
	Path, Version, Dir, GoMod, GoVersion string
	Main                                 bool
	Replace                              *struct{ Path string }
}

// Go runs the go command, and returns its standard output.
type Go func(args ...string) (string, error)

// In is the go command of PATH in a folder, with more environment variables. It fails as [child.Go] does.
func In(ctx context.Context, dir string, env ...string) Go {
	return func(args ...string) (string, error) { return child.Go(ctx, dir, env, args...) }
}

// List runs go list with flags and patterns. It fills in only the named fields, such as "ImportPath,Dir",
// because some of the others are costly.
func (run Go) List(fields string, args ...string) (all []Package, err error) {
	out, err := run(append([]string{"list", "-json=" + fields}, args...)...)
	if err != nil {
		return nil, err
	}
	for d := json.NewDecoder(strings.NewReader(out)); d.More(); {
		var p Package
		if err := d.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		all = append(all, p)
	}
	return all, nil
}

// First is List for a pattern that names one package. It returns the zero Package if nothing matches.
func (run Go) First(fields string, args ...string) (Package, error) {
	all, err := run.List(fields, args...)
	if len(all) == 0 {
		return Package{}, err
	}
	return all[0], nil
}

// Path is the import path without the suffix that -test adds to a package that is compiled again for a test.
func (p *Package) Path() string {
	path, _, _ := strings.Cut(p.ImportPath, " [")
	return path
}

// InModule is the path of the package in its module: "" or "/store".
func (p *Package) InModule() string { return strings.TrimPrefix(p.Path(), p.Module.Path) }

// ModuleDir is the folder of the package's module. Go list gives none for one that is vendored.
func (p *Package) ModuleDir() string {
	return cmp.Or(p.Module.Dir, strings.TrimSuffix(p.Dir, filepath.FromSlash(p.InModule())))
}

// Versioned is path@version, or only the path if the module has no version. -trimpath leaves that of its folder.
func (m Module) Versioned() string {
	if m.Version == "" {
		return m.Path
	}
	return m.Path + "@" + m.Version
}
