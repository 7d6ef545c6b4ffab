// Package mounts decides which real files a native program sees, and under which paths.
//
// What is installed keeps its path. What belongs to the test appears below [Own], so that a run does not depend on
// the place of a checkout or of a temporary folder.
package mounts

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests/container"
	"distsim/internal/guests/tracer"
	"distsim/internal/testcache"
)

// Own is the folder of a node's tree that has the files of the test.
const Own = tracer.OwnFolder

// system is what every native program can read.
var system = [...]string{"/usr", "/bin", "/sbin", "/lib*", "/etc/ld.so.cache", "/etc/alternatives", "/etc/java-*"}

// SystemPath is the end of every node's PATH.
const SystemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// A Tree is the part of the real machine that one program sees.
type Tree struct {
	Command []string       // starts the program: its path in the tree, perhaps after that of an interpreter
	Mounts  []tracer.Mount // by path
	Bases   []tracer.Mount // what the virtual environments among those need too; only with the rule VirtualEnvironments
	Bins    []string       // the folders that PATH needs beside those of the system
	Code    []string       // the real paths of the program and its interpreters

	Others []string // that it starts; see container.Options.Programs

	Checked *Tree // also has the programs of a health check that the setup phase does not run; may be nil

	Image   *container.Image   // nil: the node has the system's folders of the real machine
	Layer   map[string]bool    // with an Image: whether it can write to each mount
	Volumes []container.Volume // by target
	Memory  []string           // see container.Options

	WorkDir string // in the tree, if Command does not change to it; "": its root

	dir      string   // the real folder in which relative paths begin
	readOnly []string // the folders beside Own whose entries are mounted one by one
}

// A Request names a program.
type Request struct {
	Dir     string // the real folder in which relative paths begin
	Program string // a path, or a name in PATH
	Mounts  []string

	Interpreter []string // with its options; nil: the program's first line decides
	WorkDir     string   // a real folder to mount and start in; "": the node's root

	Container *container.Options // of a Compose service, whose project is Dir
	Extra     Extra
}

// Resolve finds a program with its interpreter and its libraries, and adds the requested mounts.
func Resolve(r Request) (*Tree, error) {
	testcache.Never() // go test cannot see which files the program reads
	dir, err := filepath.EvalSymlinks(r.Dir)
	if err != nil {
		return nil, err
	}
	t := &Tree{dir: dir}
	if c := r.Container; c != nil {
		t.Volumes, t.Memory = c.Volumes, c.Memory
	}
	if r.Extra.Image != nil {
		return t, t.fromImage(r)
	}
	for _, pattern := range system {
		names, _ := filepath.Glob(pattern) // the patterns are valid
		for _, name := range names {
			t.Mounts = append(t.Mounts, tracer.Mount{Path: name, Real: name})
		}
	}
	for _, name := range r.Mounts {
		if err := t.mount(name); err != nil {
			return nil, fmt.Errorf("cannot mount %q: %w", name, err)
		}
	}
	if r.Container != nil {
		t.Command, err = t.asContainer(r.Program, r.Container)
	} else {
		t.Command, err = t.start(r)
	}
	if err != nil {
		return nil, err
	}
	t.Command = slices.Concat(r.Extra.Wrapper, t.Command)
	t.Mounts = append(t.Mounts, r.Extra.Files...)
	t.sortMounts()
	t.Bases = t.bases()
	if c := r.Container; c != nil && c.Project != "" && !slices.Equal(c.Check, c.Health) {
		t.Checked = t.withTools(c.Check)
	}
	return t, nil
}

func (t *Tree) sortMounts() {
	slices.SortFunc(t.Mounts, func(a, b tracer.Mount) int { return strings.Compare(a.Path, b.Path) })
}

// bases finds the Pythons from which mounted virtual environments were made, as far as the tree lacks them.
func (t *Tree) bases() []tracer.Mount {
	larger := &Tree{dir: t.dir, Mounts: slices.Clone(t.Mounts)}
	for _, m := range t.Mounts {
		if exists(m.Real + "/pyvenv.cfg") {
			_ = larger.installPython(m.Real, m.Real+"/bin/python") // the program may not need it; if it does, it says what is missing
		}
	}
	return slices.DeleteFunc(larger.Mounts, func(m tracer.Mount) bool { return slices.Contains(t.Mounts, m) })
}

// mount adds a path that the user has named.
func (t *Tree) mount(name string) error {
	real, err := filepath.EvalSymlinks(t.absolute(name))
	if name == "" || errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("it does not exist; name a file or folder by its absolute path, or relative to %s", t.dir)
	} else if err != nil {
		return err
	}
	if real == "/" || virtual(real) {
		return errors.New("a node has its own /, /dev, /proc and /sys; name only the files or folders that the program needs")
	}
	if info, err := os.Stat(real); err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return errors.New("it is neither a regular file nor a folder")
	}
	if path.IsAbs(name) {
		return t.expose(name)
	}
	return t.addOwn(OwnPath(name), real)
}

// virtual reports whether a path lies in a part of the tree that the tracer makes up.
func virtual(name string) bool {
	return within("/proc", name) || within("/sys", name) || within("/dev", name)
}

// OwnPath is where a relative path appears in the tree. Leading .. elements are dropped.
func OwnPath(relative string) string { return path.Join(Own, path.Join("/", relative)) }

func (t *Tree) absolute(name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join(t.dir, name)
}

// within reports whether a path is dir or lies below it.
func within(dir, name string) bool {
	rest, ok := strings.CutPrefix(name, dir)
	return ok && (rest == "" || rest[0] == '/' || dir == "/")
}

// Real returns the real path behind one of the tree, or "" if it is in no mount. The file need not exist.
func (t *Tree) Real(name string) (real string) {
	longest := 0
	for _, m := range t.Mounts {
		if within(m.Path, name) && len(m.Path) > longest {
			real, longest = m.Real+name[len(m.Path):], len(m.Path)
		}
	}
	return real
}

// add shows a real file at a path, unless it is there already.
func (t *Tree) add(name, real string) error {
	switch old := t.Real(name); {
	case old == real:
		return nil
	case exists(old):
		if resolved, _ := filepath.EvalSymlinks(old); resolved == real {
			return nil
		}
		return fmt.Errorf("both %s and %s would appear as %s; mount one of them by its absolute path", old, real, name)
	}
	t.Mounts = slices.DeleteFunc(t.Mounts, func(m tracer.Mount) bool { return within(name, m.Path) && m.Real == real+m.Path[len(name):] })
	t.Mounts = append(t.Mounts, tracer.Mount{Path: name, Real: real})
	return nil
}

// expose makes an absolute path mean in the tree what it means on the machine: it mounts the file, and each symbolic
// link on the way there.
func (t *Tree) expose(name string) error {
	if _, err := os.Stat(name); err != nil { // also a circle of links
		return err
	}
	at := "/"
	for parts := strings.Split(name, "/"); len(parts) > 0; {
		at, parts = path.Join(at, parts[0]), parts[1:]
		target, err := os.Readlink(at)
		if err != nil {
			continue
		}
		if err := t.add(at, at); err != nil {
			return err
		}
		if at, parts = path.Dir(at), append(strings.Split(target, "/"), parts...); path.IsAbs(target) {
			at = "/"
		}
	}
	return t.add(at, at)
}

// Parents lists the directories that the disk needs, so that those above the mounts are writable.
func (t *Tree) Parents() (dirs []string) {
	if t.Image != nil { // all of it is
		return nil
	}
	for _, m := range t.Mounts {
		dir := path.Dir(m.Path)
		if within(Own, dir) {
			dir = path.Dir(Own)
		}
		writable := !slices.ContainsFunc(t.readOnly, func(above string) bool { return within(above, dir) })
		if writable && dir != "/" && t.Real(dir) == "" && !slices.Contains(dirs, dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
