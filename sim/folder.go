package sim

import (
	"maps"
	"slices"
)

// folder is the files of a disk by name. It remembers the last name that changed, as most
// machines write to one file again and again. The zero folder is empty.
type folder struct {
	files map[string]*inode
	name  string
	last  *inode // of that name; nil: there is none
}

// get is the file of a name, or nil. It writes nothing, so that a finished world can have several readers.
func (f *folder) get(name string) *inode {
	if name == f.name {
		return f.last
	}
	return f.files[name]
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
