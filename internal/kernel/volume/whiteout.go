package volume

import "strings"

// Whiteout begins the names that hide those of a lower layer; see Options.Layered.
const Whiteout = ".wh."

// whiteoutKeys are the further prerequisites of a change of a name on a layered volume. A real file system removes
// a name in one step, so the changes of a name and of its whiteout become durable in order.
func (c *Change) whiteoutKeys() []key {
	dir := &c.dir.sides[visible]
	hidden, isWhiteout := strings.CutPrefix(c.Name, Whiteout)
	switch {
	case c.Kind == Rename:
		return []key{{oneEntry, c.dir, Whiteout + c.Name}, {oneEntry, c.oldDir, Whiteout + c.OldName}}
	case !isWhiteout:
		return []key{{oneEntry, c.dir, Whiteout + c.Name}}
	case c.Kind == Unlink: // its directory is being removed, and must be hidden by then
		return []key{{oneEntry, dir.parent, Whiteout + dir.name}}
	case dir.entries[hidden] != nil: // a directory is hidden only once it is empty
		return []key{{oneEntry, c.dir, hidden}, {sort: allEntries, of: dir.entries[hidden]}}
	}
	return []key{{oneEntry, c.dir, hidden}}
}

// hides reports whether a change creates a whiteout. A failed sync leaves that to the next one: a program may remove
// the name again and sync that, but its layer makes the whiteout only once.
func (v *Volume) hides(c *Change) bool {
	return v.layered && c.Kind == Create && strings.HasPrefix(c.Name, Whiteout)
}
