package sim

import (
	"maps"
	"slices"
)

// folder is the files of a disk by name. It remembers the last one that was asked for, as most
// machines write to one file again and again. The zero folder is empty.
type folder struct {
	files map[string]*inode
	name  string
	last  *inode // of that name; nil: there is none
}

// get is the file of a name, or nil.
func (f *folder) get(name string) *inode {
	if name != f.name {
		f.name, f.last = name, f.files[name]
	}
	return f.last
}

func (f *folder) set(name string, file *inode) {
	if f.files == nil {
		f.files = map[string]*inode{}
	}
	f.files[name], f.name, f.last = file, name, file
}

func (f *folder) remove(name string) {
	delete(f.files, name)
	f.name, f.last = name, nil
}

func (f *folder) clear() {
	clear(f.files)
	f.last = nil
}

func (f *folder) clone() folder { return folder{maps.Clone(f.files), f.name, f.last} }

// sorted lists the names.
func (f *folder) sorted() []string {
	names := make([]string, 0, len(f.files))
	for name := range f.files {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}
