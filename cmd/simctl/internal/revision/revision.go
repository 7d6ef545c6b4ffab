// Package revision finds another version of a Go package: in a git revision, or in a folder.
//
// A revision is exported to a temporary folder. The repository is only read.
//
// Contents: revision.go what a name means · git.go the export · modules.go go.mod and go.work of an export ·
// command.go child processes.
package revision

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Version is where another version of a package is.
type Version struct {
	Name   string // as it was given
	Commit string // its full hash; "" for a folder

	dir  string // the package's folder: for a revision, in the work tree
	top  string // the current folder that this is a version of: for a revision, the work tree
	root string // the copy of top: for a revision, once it is open
}

// Find resolves a name for the package that is now in the folder dir. A revision is one of that folder's repository.
func Find(ctx context.Context, name, dir string) (*Version, error) {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return nil, err
	}
	info, err := os.Stat(name)
	isFolder := err == nil && info.IsDir()
	switch {
	case isFolder && (IsPath(name) || strings.HasPrefix(name, "-")):
		return inFolder(name, dir)
	case IsPath(name):
		return nil, errors.New("there is no such folder")
	case strings.HasPrefix(name, "-"):
		return nil, fmt.Errorf("that looks like a flag; want a git revision or a folder. Write refs/tags/%s or refs/heads/%[1]s for a revision of that name", name)
	}
	v, err := inRepository(ctx, name, dir)
	switch {
	case isFolder && err == nil:
		return nil, fmt.Errorf("that is both a folder and a git revision; write ./%s for the folder, or %[1]s~0 for the revision", name)
	case isFolder:
		return inFolder(name, dir)
	}
	return v, err
}

// IsPath reports whether a name cannot be a revision, because it is written as a path.
func IsPath(name string) bool {
	first, _, _ := strings.Cut(filepath.ToSlash(name), "/")
	return filepath.IsAbs(name) || first == "." || first == ".." || strings.HasSuffix(name, "/")
}

// inFolder finds the package in a copy of any folder above it, or of its own.
func inFolder(name, dir string) (*Version, error) {
	root, err := filepath.Abs(name)
	if err != nil {
		return nil, err
	}
	parts := strings.Split(dir, string(filepath.Separator))[1:]
	for i := range len(parts) + 1 {
		found, err := filepath.EvalSymlinks(filepath.Join(root, filepath.Join(parts[i:]...)))
		switch {
		case err != nil || !hasGoFiles(found):
		case found == dir:
			return nil, errors.New("that folder has the current sources; name a copy of another version, or a git revision such as HEAD")
		default:
			top := filepath.Join(dir, strings.Repeat("../", len(parts)-i))
			return &Version{Name: name, dir: found, top: top, root: root}, nil
		}
	}
	return nil, fmt.Errorf("that folder has no package %s; name another version of its repository, module or folder", filepath.Base(dir))
}

func hasGoFiles(dir string) bool {
	files, _ := os.ReadDir(dir)
	for _, f := range files {
		if strings.HasSuffix(f.Name(), ".go") {
			return true
		}
	}
	return false
}

// String is the name, with the commit if the name does not show it.
func (v *Version) String() string {
	if v.Commit == "" || strings.HasPrefix(v.Commit, v.Name) {
		return v.Name
	}
	return fmt.Sprintf("%s (%.8s)", v.Name, v.Commit)
}

// Open returns the package's folder, and the environment variables that the go command needs there. It
// writes only below temp, which the caller removes.
func (v *Version) Open(ctx context.Context, temp string) (dir string, env []string, err error) {
	if temp, err = filepath.EvalSymlinks(temp); err != nil {
		return "", nil, err
	}
	if v.Commit == "" {
		if work := os.Getenv("GOWORK"); work != "off" { // one that is named lists the current sources
			env = append(env, "GOWORK=auto")
		}
		return v.dir, env, nil
	}
	v.root = filepath.Join(temp, "src")
	e := &export{top: v.top, root: v.root, temp: temp}
	if err := e.write(ctx, v.top, v.Commit, e.root); err != nil {
		return "", nil, err
	}
	if dir = e.exported(v.dir); !hasGoFiles(dir) {
		within, _ := filepath.Rel(v.top, v.dir)
		return "", nil, fmt.Errorf("that revision has no Go files in %s; name one that has the package, or a folder with it", within)
	}
	work, err := e.relocate(ctx, v.dir)
	return dir, append(env, "GOWORK="+work), err
}

// WorkingDir is the copy of the working directory in an open version; "" if it has none.
func (v *Version) WorkingDir() string {
	dir, err := os.Getwd()
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil || !within(v.top, dir) {
		return ""
	}
	if dir = moved(dir, v.top, v.root); !exists(dir) {
		return ""
	}
	return dir
}
