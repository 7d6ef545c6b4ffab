//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"syscall"

	"distsim/internal/guests/rootfs"
	"distsim/internal/guests/system/linux"
)

// An imageFolder is a directory of an image, at a path of the node.
type imageFolder struct {
	folder
	k       *tracer
	tree    *rootfs.Tree
	path    string
	entry   rootfs.Entry
	entries []rootfs.Entry
	read    bool
}

// firstInImage keeps the inode numbers of an image apart from those of the disk and of other mounts.
const firstInImage = 1 << 49

func (k *tracer) imageEntry(tree *rootfs.Tree, name string, from rootfs.Entry) *linux.Entry {
	e := &linux.Entry{
		Mode: uint32(from.Mode), Time: from.Time * 1e9, Text: from.Target, Lower: true,
		UID: uint32(from.UID), GID: uint32(from.GID), Links: int(from.Links),
	}
	if k.Image != nil && tree == &k.Image.Tree {
		e.Number = firstInImage + from.Number
	}
	switch {
	case from.Is(rootfs.Directory):
		e.Source = &imageFolder{k: k, tree: tree, path: name, entry: from}
	case from.Size > 0:
		e.Size = int(from.Size)
		e.Source = &hostFile{k: k, path: name, real: tree.Packs[from.Layer], packed: true, offset: from.At}
	}
	return e
}

func (f *imageFolder) list() []rootfs.Entry {
	if f.read {
		return f.entries
	}
	entries, err := f.tree.List(f.entry)
	if err != nil {
		f.k.lostImage(err)
	}
	if image := f.k.Image; image != nil {
		for _, covered := range image.Covered {
			if path.Dir(covered) == f.path {
				entries = slices.DeleteFunc(entries, func(e rootfs.Entry) bool { return e.Name == path.Base(covered) })
			}
		}
	}
	f.entries, f.read = entries, true
	return entries
}

func (f *imageFolder) Lookup(name string) *linux.Entry {
	e := rootfs.Search(f.list(), name)
	if e.Mode == 0 {
		return nil
	}
	return f.k.imageEntry(f.tree, path.Join(f.path, name), e)
}

func (f *imageFolder) Names() (names []string) {
	for _, e := range f.list() {
		names = append(names, e.Name)
	}
	return names
}

func (k *tracer) lostImage(err error) {
	k.trouble("cannot read its image in the cache (%v); run simctl cache --clear, and then the test again", err)
}

func (k *tracer) versionOfPack(real string) [4]int64 {
	version, known := k.mounts.packs[real]
	if known {
		return version
	}
	var st syscall.Stat_t
	if err := syscall.Stat(real, &st); err != nil {
		k.lostImage(err)
	}
	if k.mounts.packs == nil {
		k.mounts.packs = map[string][4]int64{}
	}
	k.mounts.packs[real] = versionOf(&st)
	return k.mounts.packs[real]
}

func (k *tracer) mountVolume(v Volume) {
	e := k.imageEntry(v.Tree, v.Path, cmp.Or(v.Source, rootfs.Entry{Mode: rootfs.Directory | 0o755}))
	e.Pinned = true
	k.kernel.Mount(v.Path, e)
	if v.Shared {
		k.kernel.MarkShared(v.Path)
	}
}

// lookPath finds a program of an image as execvp does. Its error is that of the most promising folder.
func (k *tracer) lookPath(name string, env []string) (file string, e errno) {
	if k.Image == nil || strings.Contains(name, "/") {
		return name, 0
	}
	folders := ""
	for _, v := range slices.Backward(env) {
		if value, ok := strings.CutPrefix(v, "PATH="); ok {
			folders = value
		}
	}
	e = syscall.ENOENT
	for folder := range strings.SplitSeq(folders, ":") {
		file = path.Join(folder, name)
		switch _, _, failure := k.kernel.Executable(file); failure {
		case 0:
			return file, 0
		case syscall.EACCES:
			e = failure
		}
	}
	return name, e
}
