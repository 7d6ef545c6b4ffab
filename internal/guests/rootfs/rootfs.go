// Package rootfs is the file tree of an unpacked container image.
//
// Names, owners and modes exist only in an index, which has one record for each directory. The content of the files is in
// one pack for each layer. So no name from an image reaches the real file system, nothing needs privileges, and a boot
// reads only the directories that it uses.
//
//	rootfs.go   reads a tree
//	entry.go    entries, and their encoding
//	links.go    follows symbolic links
//	builder.go  makes an index of layers
//	users.go    the users of an image
package rootfs

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
)

// A Tree is the merged layers of an image.
type Tree struct {
	Index string   // a real file
	Packs []string // real files, by layer
	Root  Entry
}

// List returns the entries of a directory, sorted by name. Any other entry has none.
func (t *Tree) List(dir Entry) ([]Entry, error) {
	if !dir.Is(Directory) || dir.Size == 0 {
		return nil, nil
	}
	record, err := readRange(t.Index, dir.At, dir.Size)
	if err != nil {
		return nil, err
	}
	return Decode(record)
}

func readRange(file string, at, size int64) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b := make([]byte, size)
	_, err = f.ReadAt(b, at)
	return b, err
}

// Search finds a name in the result of List. It returns the zero Entry if there is none.
func Search(entries []Entry, name string) Entry {
	i, found := slices.BinarySearchFunc(entries, name, func(e Entry, name string) int { return strings.Compare(e.Name, name) })
	if !found {
		return Entry{}
	}
	return entries[i]
}

// Resolve returns a path without symbolic links, and its entry. That is the zero Entry if the path does not exist.
func (t *Tree) Resolve(name string) (resolved string, e Entry, err error) {
	names, e, err := follow(t.Root, name, func(dir Entry, name string) (Entry, string, error) {
		entries, err := t.List(dir)
		child := Search(entries, name)
		return child, child.Target, err
	})
	if err != nil {
		return "", Entry{}, fmt.Errorf("%s: %w", name, err)
	}
	return path.Join("/", path.Join(names...)), e, nil
}

// ReadFile returns the content of a regular file of at most 16 MiB, or nil if there is none.
func (t *Tree) ReadFile(name string) ([]byte, error) {
	const most = 16 << 20
	_, e, err := t.Resolve(name)
	switch {
	case err != nil || !e.Is(Regular) || e.Size == 0:
		return nil, err
	case e.Size > most:
		return nil, fmt.Errorf("%s is larger than 16 MiB", name)
	}
	return readRange(t.Packs[e.Layer], e.At, e.Size)
}
