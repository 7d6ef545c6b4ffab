package compose

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/container"
)

// maxLinks is how many symbolic links Linux follows in one path.
const maxLinks = 40

// nodeFiles are the real files that a node will see, by their paths in it.
type nodeFiles struct {
	project string
	binds   []container.Bind
}

// An entry is a file or folder of a node.
type entry struct {
	fs.FileMode
	name   string
	target string // its name without symbolic links
	source string // the real file; "" for a folder that only has mounts
}

func below(folder, name string) bool { return strings.HasPrefix(name+"/", folder+"/") }

// sourceOf is the real file at a path that leads through no symbolic link, or "".
func (f *nodeFiles) sourceOf(name string) string {
	var best container.Bind
	for _, b := range append([]container.Bind{{Source: "/usr", Target: "/usr"}, {Source: "/bin", Target: "/bin"}, {Source: f.project, Target: project.Folder}}, f.binds...) {
		if below(b.Target, name) && len(b.Target) >= len(best.Target) {
			best = b
		}
	}
	source, err := filepath.EvalSymlinks(best.Source)
	if best.Source == "" || err != nil {
		return ""
	}
	return source + name[len(best.Target):]
}

// resolve follows the symbolic links of a path as the node would.
func (f *nodeFiles) resolve(name string) string {
	done, rest := "/", strings.Split(name, "/")
	for links := 0; len(rest) > 0; {
		next := path.Join(done, rest[0])
		rest = rest[1:]
		link, err := os.Readlink(f.sourceOf(next))
		if err != nil || links == maxLinks {
			done = next
			continue
		}
		links++
		if path.IsAbs(link) {
			done = "/"
		}
		rest = append(strings.Split(link, "/"), rest...)
	}
	return done
}

// mountedIn lists the entries that a folder has for the sake of mounts.
func (f *nodeFiles) mountedIn(folder string) (names []string) {
	for _, b := range f.binds {
		if rest, ok := strings.CutPrefix(b.Target, folder+"/"); ok {
			name, _, _ := strings.Cut(rest, "/")
			names = append(names, name)
		}
	}
	return names
}

// list returns the sorted names in a folder.
func (f *nodeFiles) list(folder string) ([]string, error) {
	folder = f.resolve(folder)
	names := f.mountedIn(folder)
	entries, err := os.ReadDir(f.sourceOf(folder))
	if err != nil && !os.IsNotExist(err) {
		return nil, err
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// find looks a path up. A symbolic link that leads out of its mount, but stays in the project, becomes a mount itself.
func (f *nodeFiles) find(name string) (entry, error) {
	e := entry{FileMode: fs.ModeDir, name: name, target: f.resolve(name)}
	source := f.sourceOf(e.target)
	if info, err := os.Stat(source); err == nil {
		e.FileMode, e.source = info.Mode(), source
		return e, nil
	}
	if len(f.mountedIn(e.target)) > 0 {
		return e, nil
	}
	link := path.Join(f.resolve(path.Dir(name)), path.Base(name))
	real, err := filepath.EvalSymlinks(f.sourceOf(link))
	if err != nil || !below(f.project, real) {
		return e, fmt.Errorf("%s is a link to %s, which the node does not have; mount that, or link to a file of the project", name, e.target)
	}
	f.binds = append(f.binds, container.Bind{Source: real, Target: link})
	return f.find(name)
}
