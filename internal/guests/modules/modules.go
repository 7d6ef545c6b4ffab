// Package modules shows a test binary the files of its Go modules. It only reads them, and shows nothing that depends
// on their real place, their owner or their times.
package modules

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// A Tree has real folders at some paths. Its paths are clean and relative, and that of its root is "".
type Tree struct {
	Folders map[string]string // the real ones, by path; the innermost counts
	Tested  string            // the path of the module whose tests run
}

// A File is a regular file, a folder or a symbolic link.
type File struct {
	Name   string // without its folder
	Mode   uint32 // as in stat(2)
	Size   int64  // of a regular file
	Target string // of a link
}

// The modes of a File. Those in the module cache are as in a checkout.
const (
	folder     = 0o040755
	plain      = 0o100644
	executable = 0o100755
	link       = 0o120777
)

// Real returns the real name of a path, or "" if it lies in none of the folders.
func (t *Tree) Real(name string) string {
	root, rest := t.split(name)
	if root == "" {
		return ""
	}
	return filepath.Join(root, rest)
}

// split returns the real folder that a path lies in, and the path from there.
func (t *Tree) split(name string) (root, rest string) {
	if !fs.ValidPath(name) {
		return "", ""
	}
	for dir := name; dir != "."; dir = path.Dir(dir) {
		if root, ok := t.Folders[dir]; ok {
			return root, "." + name[len(dir):]
		}
	}
	return "", ""
}

// leadingOn returns the names in a folder that lead to one of t.Folders.
func (t *Tree) leadingOn(dir string) (names []string) {
	prefix := strings.TrimPrefix(dir+"/", "/")
	for name := range maps.Keys(t.Folders) {
		if rest, ok := strings.CutPrefix(name, prefix); ok {
			first, _, _ := strings.Cut(rest, "/")
			names = append(names, first)
		}
	}
	slices.Sort(names)
	return names
}

// Stat describes a path. It returns nil if there is no such file, or only a device, a socket or a pipe.
func (t *Tree) Stat(name string) (*File, error) {
	f := &File{Name: path.Base(name), Mode: folder}
	if t.Folders[name] != "" || t.leadingOn(name) != nil {
		return f, nil
	}
	root, rest := t.split(name)
	if root == "" {
		return nil, nil
	}
	real := filepath.Join(root, rest)
	if target, err := os.Readlink(real); err == nil {
		if !filepath.IsAbs(target) && filepath.IsLocal(filepath.Join(filepath.Dir(rest), target)) {
			f.Mode, f.Target = link, target
			return f, nil
		}
		if leadsToAncestor(real) { // a walk would never end
			return nil, nil
		}
	}
	info, err := os.Stat(real) // a link that leaves the module stands for its target
	switch {
	case err != nil:
		return nil, trouble(err)
	case info.IsDir():
		return f, nil
	case !info.Mode().IsRegular():
		return nil, nil
	}
	f.Mode, f.Size = plain, info.Size()
	if info.Mode()&0o100 != 0 {
		f.Mode = executable
	}
	return f, nil
}

func leadsToAncestor(link string) bool {
	target, _ := filepath.EvalSymlinks(link)            // a dangling link has no target
	dir, _ := filepath.EvalSymlinks(filepath.Dir(link)) // it exists
	rest, err := filepath.Rel(target, dir)
	return err == nil && filepath.IsLocal(rest)
}

// List describes the files of a folder, by name.
func (t *Tree) List(dir string) (files []*File, err error) {
	names := t.leadingOn(dir)
	if real := t.Real(dir); real != "" {
		entries, err := os.ReadDir(real)
		if err := trouble(err); err != nil {
			return nil, err
		}
		for _, e := range entries {
			names = append(names, e.Name())
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		f, err := t.Stat(path.Join(dir, name))
		if err != nil {
			return nil, err
		}
		if f != nil {
			files = append(files, f)
		}
	}
	return files, nil
}

// trouble returns nil for an error that only says that there is no file for this user.
func trouble(err error) error {
	for _, absent := range []error{fs.ErrNotExist, fs.ErrPermission, syscall.ENOTDIR, syscall.ELOOP, syscall.ENAMETOOLONG} {
		if errors.Is(err, absent) {
			return nil
		}
	}
	return err
}
