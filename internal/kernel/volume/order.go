package volume

// prerequisites finds the earlier changes of names without which some later ones cannot be durable, on a
// strict volume. It goes through the journal backward. No file system lets a crash duplicate a directory,
// or lose a file because it was moved.
type prerequisites struct {
	keys  map[key]bool
	moves bool // of directories, which stay in order so that they form no cycle
}

// A key stands for some changes of names.
type key struct {
	sort keySort
	of   *inode
	name string
}

type keySort uint8

const (
	oneEntry   keySort = iota // of a name in a directory
	allEntries                // of any name in a directory
	ownNames                  // of the names of an inode
	ancestry                  // of the names that lead to a directory
)

// add notes what a change that becomes durable builds on.
func (p *prerequisites) add(c *Change) {
	if !c.ofName() {
		return
	}
	if p.keys == nil {
		p.keys = map[key]bool{}
	}
	p.keys[key{oneEntry, c.dir, c.Name}] = true
	p.keys[key{sort: ownNames, of: c.file}] = true
	for _, k := range c.needs {
		p.keys[k] = true
	}
	if c.Kind == Rename {
		p.keys[key{oneEntry, c.oldDir, c.OldName}] = true
	}
	if c.replaced != nil {
		p.keys[key{sort: allEntries, of: c.replaced}] = true
		p.keys[key{sort: ownNames, of: c.replaced}] = true
	}
	if c.moves() || c.Kind == Link || p.keys[key{sort: ancestry, of: c.file}] {
		p.keys[key{sort: ancestry, of: c.dir}] = true
	}
	p.moves = p.moves || c.moves() && c.file.is(Directory)
}

// include reports whether one of the added changes builds on this earlier one.
func (p *prerequisites) include(c *Change) bool {
	if p.keys == nil || !c.ofName() {
		return false
	}
	return p.moves && c.moves() && c.file.is(Directory) ||
		p.keys[key{oneEntry, c.dir, c.Name}] || p.keys[key{oneEntry, c.oldDir, c.OldName}] ||
		p.keys[key{sort: allEntries, of: c.dir}] || p.keys[key{sort: allEntries, of: c.oldDir}] ||
		p.keys[key{sort: ownNames, of: c.file}] || p.keys[key{sort: ancestry, of: c.file}]
}

// moves reports whether a change is a rename from one directory to another.
func (c *Change) moves() bool { return c.Kind == Rename && c.oldDir != c.dir }
