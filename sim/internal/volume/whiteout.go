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
