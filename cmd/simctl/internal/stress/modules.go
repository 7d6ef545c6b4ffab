package stress

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/child"
	"distsim/internal/guests/suite"
)

// A module is what go list says about one.
type module struct {
	Path, Version, Dir string
	Main               bool
	Replace            *struct{ Path string }
}

// folder is where its files are below suite.SourceRoot. It is also what -trimpath leaves of its real folder.
func (m module) folder() string {
	if m.Version == "" {
		return m.Path
	}
	return m.Path + "@" + m.Version
}

// isNearby reports whether it is in the workspace, or replaced by a relative path.
func (m module) isNearby() bool {
	return m.Main || m.Replace != nil && strings.HasPrefix(m.Replace.Path, ".")
}

// moduleDir is the real folder of a package's module. Go list gives none for one that is vendored.
func (s *source) moduleDir() string {
	return cmp.Or(s.Module.Dir, strings.TrimSuffix(s.Dir, filepath.FromSlash(s.inModule())))
}

// inModule is the path of a package in its module: "" or "/store".
func (s *source) inModule() string { return strings.TrimPrefix(s.ImportPath, s.Module.Path) }

// findModules returns the real folders of all modules that the tests are built from; see suite.Process.Modules. A
// nearby module also has the place that it has beside the tested one, so that a relative path leads there.
// It also recognizes a lab.
func (p *Package) findModules(ctx context.Context) (map[string]string, error) {
	list := []string{"list", "-e", "-deps", "-test", "-buildvcs=false", "-json=ImportPath,Dir,Module,GoFiles,CgoFiles,Imports"}
	out, err := child.Go(ctx, p.from, nil, slices.Concat(list, p.buildFlags(), []string{"--", p.ImportPath})...)
	if err != nil {
		return nil, err
	}
	own, ownDir := cmp.Or(p.source.Module.folder(), p.ImportPath), p.source.moduleDir()
	if p.source.Module.Path == "" { // a package of the standard library
		ownDir = p.source.Dir
	}
	folders := map[string]string{own: ownDir}
	for d := json.NewDecoder(strings.NewReader(out)); d.More(); {
		var src source
		if err := d.Decode(&src); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		if src.Module.Path == "" {
			continue
		}
		src.ImportPath, _, _ = strings.Cut(src.ImportPath, " [") // compiled again for the test
		p.tiers.sources = append(p.tiers.sources, src)
		if strings.HasSuffix(src.ImportPath, "/labrpc") {
			p.labrpc = src.ImportPath
		}
		if src.Module.folder() != own {
			folders[src.Module.folder()] = src.moduleDir()
		}
		if !src.Module.isNearby() || !p.source.Module.isNearby() {
			continue
		}
		way, err := filepath.Rel(ownDir, src.moduleDir())
		beside := path.Join(own, filepath.ToSlash(way))
		if err == nil && beside != "." && fs.ValidPath(beside) && folders[beside] == "" {
			folders[beside] = src.moduleDir()
		}
	}
	return folders, nil
}

// onlyReal reports whether the real machine has a file that a test has named, and that it cannot see.
func (p *Package) onlyReal(name string) bool {
	inGuest := path.Join(p.process.Dir, name)
	if path.IsAbs(name) {
		inGuest = path.Clean(name)
	}
	real := inGuest
	if below, ok := strings.CutPrefix(inGuest, suite.SourceRoot+"/"); ok || !path.IsAbs(name) {
		for dir := below; ok && dir != "."; dir = path.Dir(dir) {
			if root := p.process.Modules[dir]; root != "" && exists(filepath.Join(root, below[len(dir):])) {
				return false
			}
		}
		way, _ := filepath.Rel(p.process.Dir, inGuest) // both are absolute
		if !path.IsAbs(name) {
			way = name // it may lead above the guest's root
		}
		real = filepath.Join(p.source.Dir, way)
	}
	return exists(real)
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
