package mounts

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests/container"
	"distsim/internal/guests/tracer"
)

// asContainer mounts the project and the bind mounts of a service, and returns the words that start its program.
func (t *Tree) asContainer(program string, c *container.Options) ([]string, error) {
	t.WorkDir, t.Others = c.Dir, c.Programs
	if c.Project == "" { // an installed server
		command, err := t.command(program, 0)
		if err != nil {
			return nil, err
		}
		return command, t.bindAll(c.Binds)
	}
	binds := append([]container.Bind{{Source: t.dir, Target: Own}}, c.Binds...)
	if err := t.bindAll(binds); err != nil {
		return nil, err
	}
	for _, dir := range []string{c.Dir, Own} {
		if err := t.addProjectTools(dir); err != nil {
			return nil, err
		}
	}
	tools := toolFinder{tree: t, seen: map[string]bool{}}
	name, err := tools.provide(program)
	if err != nil {
		return nil, container.NotFound{Program: program, Why: err.Error()}
	}
	for _, other := range c.Programs {
		if _, err := tools.provide(other); err != nil {
			return nil, container.NotFound{Program: other, Why: err.Error()}
		}
	}
	tools.scan(strings.Join(slices.Concat(c.Words, c.Health), " "))
	return []string{name}, nil
}

// withTools returns a copy of a tree with the programs that a command names, as far as the machine has them.
func (t Tree) withTools(command []string) *Tree {
	t.Mounts = slices.Clone(t.Mounts)
	t.Bins = slices.Clone(t.Bins)
	t.Code = slices.Clone(t.Code)
	t.readOnly = slices.Clone(t.readOnly)
	tools := toolFinder{tree: &t, seen: map[string]bool{}}
	tools.scan(strings.Join(command, " "))
	t.sortMounts()
	t.Bases = t.bases()
	return &t
}

func (t *Tree) bindAll(binds []container.Bind) error {
	for _, b := range binds {
		if err := t.bind(b.Source, b.Target); err != nil {
			return fmt.Errorf("cannot mount %s at %s: %w", b.Source, b.Target, err)
		}
	}
	return nil
}

// bind shows a real file or folder in place of whatever is at a path.
func (t *Tree) bind(source, target string) error {
	real, err := filepath.EvalSymlinks(source)
	if err != nil {
		return err
	}
	if real == "/" || virtual(real) || target == "/" || virtual(target) {
		return fmt.Errorf("a node has its own /, /dev, /proc and /sys")
	}
	if err := t.hide(target); err != nil {
		return err
	}
	if real != t.dir {
		t.Mounts = append(t.Mounts, tracer.Mount{Path: target, Real: real})
		return nil
	}
	t.readOnly = append(t.readOnly, target)
	return t.divide(target, real, leftBehind)
}

// IsProjectEntry reports whether a mount of a service is one of the files and folders in its project's folder.
func (t *Tree) IsProjectEntry(m tracer.Mount) bool {
	return slices.Contains(t.readOnly, path.Dir(m.Path)) && path.Dir(m.Real) == t.dir
}

// hide removes a path from the tree. A mounted folder above it is divided into its entries.
func (t *Tree) hide(name string) error {
	for {
		t.Mounts = slices.DeleteFunc(t.Mounts, func(m tracer.Mount) bool { return within(name, m.Path) })
		if !exists(t.Real(name)) {
			return nil
		}
		i := slices.IndexFunc(t.Mounts, func(m tracer.Mount) bool {
			return within(m.Path, name) && m.Real+name[len(m.Path):] == t.Real(name)
		})
		above := t.Mounts[i]
		if t.leadsOut(above.Real) {
			return fmt.Errorf("%s is a symbolic link that leads out of the node; mount a folder in its place", above.Path)
		}
		t.Mounts = slices.Delete(t.Mounts, i, i+1)
		t.readOnly = append(t.readOnly, above.Path)
		if err := t.divide(above.Path, above.Real, func(string) bool { return false }); err != nil {
			return err
		}
	}
}

// leadsOut reports whether a real path is a link to somewhere outside the project and the system's folders.
func (t *Tree) leadsOut(link string) bool {
	real, err := filepath.EvalSymlinks(link)
	return err == nil && real != link && !within(t.dir, real) && !within("/usr", real)
}

// divide mounts the entries of a folder one by one, but for some. Symbolic links stay links, and so lead nowhere
// outside the tree.
func (t *Tree) divide(name, real string, leftOut func(file string) bool) error {
	entries, err := os.ReadDir(real)
	if err != nil {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool { return leftOut(path.Join(real, e.Name())) })
	if len(entries) > maxEntries {
		return fmt.Errorf("%s has %d entries, and the limit is %d; move some into a subfolder", real, len(entries), maxEntries)
	}
	for _, e := range entries {
		t.Mounts = append(t.Mounts, tracer.Mount{Path: path.Join(name, e.Name()), Real: path.Join(real, e.Name())})
	}
	return nil
}

// leftBehind reports whether an entry of the project's folder is written by simctl, git, an editor or a cache. Those
// must not change the next run.
func leftBehind(file string) bool {
	base := path.Base(file)
	if strings.HasPrefix(base, ".") {
		return base == ".git" || strings.HasSuffix(base, "_cache") || strings.HasSuffix(base, ".swp")
	}
	entries, _ := os.ReadDir(file) // nil for a file
	hasPlan, hasOthers := false, false
	for _, e := range entries {
		isJournal := path.Ext(e.Name()) == ".journal"
		if !isJournal && !generated(path.Join(file, e.Name())) {
			hasOthers = true
			break
		}
		hasPlan = hasPlan || isJournal || slices.Contains([]string{".yaml", ".html"}, path.Ext(e.Name()))
	}
	return generated(file) || hasPlan && !hasOthers
}

// addProjectTools puts the virtual environment and the npm packages of a folder of the tree first in PATH.
func (t *Tree) addProjectTools(dir string) error {
	venv, modules := path.Join(dir, ".venv"), path.Join(dir, "node_modules")
	if real, err := filepath.EvalSymlinks(t.Real(venv)); err == nil && exists(real+"/pyvenv.cfg") {
		if err := t.addEnvironment(venv, real); err != nil {
			return err
		}
	}
	if real, err := filepath.EvalSymlinks(t.Real(modules)); err == nil && path.Base(real) == "node_modules" {
		t.addBin(modules + "/.bin")
		return t.follow(modules, real)
	}
	return nil
}

// follow replaces a symbolic link of the tree with its real target.
func (t *Tree) follow(name, real string) error {
	if t.Real(name) == real {
		return nil
	}
	return t.bind(real, name)
}

// addEnvironment adds a virtual environment with its Python. An editable install names the project by its real path,
// so it is shown there too.
func (t *Tree) addEnvironment(name, real string) error {
	if info, err := os.Stat(real + "/bin/python"); err == nil && (!info.Mode().IsRegular() || info.Mode()&0o111 == 0) {
		return fmt.Errorf("%s/bin/python is not a program; create the virtual environment again", real)
	}
	t.addBin(name + "/bin")
	if err := t.follow(name, real); err != nil {
		return err
	}
	if err := t.installPython(real, real+"/bin/python"); err != nil {
		return err
	}
	if !exists(t.Real(t.dir)) && namesProject(real, t.dir) {
		return t.bind(t.dir, t.dir)
	}
	return nil
}

// namesProject reports whether a virtual environment has an editable install from a folder.
func namesProject(venv, dir string) bool {
	lists, _ := filepath.Glob(venv + "/lib/python*/site-packages/*.pth")
	finders, _ := filepath.Glob(venv + "/lib/python*/site-packages/__editable__*.py")
	return slices.ContainsFunc(append(lists, finders...), func(file string) bool { return strings.Contains(head(file), dir) })
}
