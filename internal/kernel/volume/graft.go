package volume

import (
	"maps"
	"slices"
	"strings"
)

// Subtree copies what is visible at and below a clean absolute path. It returns nil if there is nothing.
func (v *Volume) Subtree(path string) *Image {
	top := v.root
	for _, name := range strings.Split(path, "/")[1:] {
		top = top.sides[visible].entries[name]
		if top == nil {
			return nil
		}
	}
	image := new(Image)
	add := func(dir int64, name string, n *inode) {
		f := &n.sides[visible]
		image.entries = append(image.entries, imageEntry{Entry{dir, n.number, name, f.mode, f.size, f.mtime, f.owner}, slices.Clone(f.extents)})
	}
	add(0, "", top)
	(&Volume{root: top}).walk(visible, func(dir *inode, name string, n *inode) { add(dir.number, name, n) })
	return image
}

// Renewed returns the volume that a machine gets if it has none, or under Options.Renew. What that keeps of the old one,
// which may be nil, is durable.
func Renewed(old *Volume, opt Options) *Volume {
	v, grafts := NewFrom(opt.Image), map[string]*Image{}
	maps.Copy(grafts, opt.Grafts)
	for _, path := range opt.Keep {
		if old != nil {
			grafts[path] = old.Subtree(path)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(grafts)) {
		if grafts[path] != nil {
			v.graft(path, grafts[path], opt.Time)
		}
	}
	return v
}

// graft puts the result of Subtree at a path of a volume that has not been mounted, in place of what is there.
func (v *Volume) graft(path string, image *Image, time int64) {
	names := strings.Split(path, "/")[1:]
	dir := v.root
	for _, name := range names[:len(names)-1] {
		next := dir.sides[visible].entries[name]
		if next == nil || !next.is(Directory) {
			next = v.adopt(dir, imageEntry{Entry: Entry{Name: name, Mode: Directory | 0o755, Time: time}})
		}
		dir = next
	}
	top := image.entries[0]
	top.Name = names[len(names)-1]
	copies := map[int64]*inode{top.File: v.adopt(dir, top)}
	for _, e := range image.entries[1:] {
		if linked := copies[e.File]; linked != nil {
			copies[e.Dir].setEntry(e.Name, linked)
		} else {
			copies[e.File] = v.adopt(copies[e.Dir], e)
		}
	}
}

// adopt makes a durable inode of an entry, with a new number.
func (v *Volume) adopt(dir *inode, e imageEntry) *inode {
	e.File = v.next
	v.next++
	n := e.inode(dir)
	dir.setEntry(e.Name, n)
	return n
}

func (n *inode) setEntry(name string, child *inode) {
	n.sides[visible].entries[name], n.sides[durable].entries[name] = child, child
}
