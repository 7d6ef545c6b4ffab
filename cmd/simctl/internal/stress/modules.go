package stress

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/golist"
	"distsim/internal/guests/suite"
)

// isNearby reports whether a module is in the workspace, or replaced by a relative path.
func isNearby(m golist.Module) bool {
	return m.Main || m.Replace != nil && strings.HasPrefix(m.Replace.Path, ".")
}

// findModules returns the real folders of all modules that the tests are built from; see suite.Process.Modules. A
// nearby module also has the place that it has beside the tested one, so that a relative path leads there.
// It also recognizes a lab.
func (p *Package) findModules(ctx context.Context) (map[string]string, error) {
	flags := []string{"-e", "-deps", "-test", "-buildvcs=false"}
	listed, err := golist.In(ctx, p.from).List("ImportPath,Dir,Module,GoFiles,CgoFiles,Imports", slices.Concat(flags, p.buildFlags(), []string{"--", p.ImportPath})...)
	if err != nil {
		return nil, err
	}
	own, ownDir := cmp.Or(p.source.Module.Versioned(), p.ImportPath), p.source.ModuleDir()
	if p.source.Module.Path == "" { // a package of the standard library
		ownDir = p.source.Dir
	}
	folders := map[string]string{own: ownDir}
	for _, src := range listed {
		if src.Module.Path == "" {
			continue
		}
		src.ImportPath = src.Path()
		p.tiers.sources = append(p.tiers.sources, src)
		if strings.HasSuffix(src.ImportPath, "/labrpc") {
			p.labrpc = src.ImportPath
		}
		if src.Module.Versioned() != own {
			folders[src.Module.Versioned()] = src.ModuleDir()
		}
		if !isNearby(src.Module) || !isNearby(p.source.Module) {
			continue
		}
		way, err := filepath.Rel(ownDir, src.ModuleDir())
		beside := path.Join(own, filepath.ToSlash(way))
		if err == nil && beside != "." && fs.ValidPath(beside) && folders[beside] == "" {
			folders[beside] = src.ModuleDir()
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
