package mounts

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// A folder is where the loader looks for libraries: its path in the tree, and the real one.
type folder struct{ name, real string }

// addLibraries mounts the loader of an executable, and the libraries that it finds through RPATH or RUNPATH.
func (t *Tree) addLibraries(name, file string) error {
	o, err := readObject(file)
	if err != nil {
		return fmt.Errorf("%s %w", file, err)
	}
	if o.loader != "" && t.expose(o.loader) != nil {
		return fmt.Errorf("%s needs the loader %s, which this machine lacks; install the C library that it was built for", file, o.loader)
	}
	real, err := filepath.EvalSymlinks(file)
	if err != nil {
		return err
	}
	if t.installed(real) {
		name = real
	}
	return t.addNeeded(o, folder{path.Dir(name), path.Dir(real)}, nil, map[string]bool{})
}

// addNeeded mounts what one object needs. Libraries that it does not find are left to the loader, which has the
// system's folders and names what is missing.
func (t *Tree) addNeeded(o *object, origin folder, inherited []folder, seen map[string]bool) error {
	folders := append(o.folders(origin), inherited...)
	for _, library := range o.needed {
		candidates := folders
		if path.IsAbs(library) {
			candidates, library = []folder{{path.Dir(library), path.Dir(library)}}, path.Base(library)
		}
		i := slices.IndexFunc(candidates, func(f folder) bool { return exists(path.Join(f.real, library)) })
		if i < 0 || seen[library] {
			continue
		}
		seen[library] = true
		in := candidates[i]
		next, err := readObject(path.Join(in.real, library))
		if err != nil {
			continue
		}
		if err := t.addLibrary(in, library); err != nil {
			return err
		}
		if err := t.addNeeded(next, in, folders, seen); err != nil {
			return err
		}
	}
	return nil
}

func (t *Tree) addLibrary(in folder, library string) error {
	file := path.Join(in.real, library)
	if in.name == in.real {
		return t.expose(file)
	}
	real, err := filepath.EvalSymlinks(file)
	if err != nil {
		return err
	}
	return t.add(path.Join(in.name, library), real)
}

// folders is the search path of an object that lies in origin.
func (o *object) folders(origin folder) (all []folder) {
	for _, dir := range o.searchPath {
		if rest, ok := strings.CutPrefix(strings.Replace(dir, "${ORIGIN}", "$ORIGIN", 1), "$ORIGIN"); ok {
			all = append(all, folder{path.Join(origin.name, rest), path.Join(origin.real, rest)})
		} else if path.IsAbs(dir) {
			all = append(all, folder{dir, dir})
		}
	}
	return all
}
