package volume

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/semantics"
	"distsim/internal/text/english"
)

// String describes a change for people.
func (c *Change) String() string {
	switch c.Kind {
	case Write:
		return fmt.Sprintf("%s at %d", english.Plural(len(c.Data), "byte"), c.Off)
	case Truncate:
		return fmt.Sprintf("the size %d", c.Off)
	case Punch:
		return fmt.Sprintf("the hole at %d", c.Off)
	case Chmod:
		return fmt.Sprintf("the mode %04o", c.Mode&permMask)
	case Touch:
		return "the modification time"
	case Unlink:
		return fmt.Sprintf("the removal of %q", c.Path)
	case Rename:
		return fmt.Sprintf("the rename of %q to %q", c.oldPath, c.Path)
	}
	if c.file.is(Directory) {
		return fmt.Sprintf("the new directory %q", c.Path)
	}
	return fmt.Sprintf("the new file %q", c.Path)
}

// Erased describes what a crash takes, in the order of the journal. Call it before PowerOff.
func (v *Volume) Erased(calls Calls) []string {
	var firsts []*Change
	changes := map[*inode]int{} // of content; negative: the whole file is lost
	for _, c := range v.journal {
		switch {
		case c.left == kept || c.file.seeded || c.Kind == Chmod || c.Kind == Touch:
		case c.Kind == Create:
			if changes[c.file] = -1; c.file.links > 0 {
				firsts = append(firsts, c)
			}
		case c.ofName():
			if c.Kind == Rename || changes[c.file] >= 0 {
				firsts = append(firsts, c)
			}
		case changes[c.file] >= 0 && !c.file.gone:
			if changes[c.file]++; changes[c.file] == 1 {
				firsts = append(firsts, c)
			}
		}
	}
	words := make([]string, len(firsts))
	for i, c := range firsts {
		words[i] = v.loss(c, changes[c.file]) + ": " + c.whyUnsynced(calls)
		if v.system != guests.Unnamed {
			words[i] += " [possible on " + strings.Join(v.possibleOn(c), ", ") + v.writebackNote(c) + "]"
		}
	}
	return words
}

// writebackNote points out a loss that only the semantics of an old plan allow.
func (v *Volume) writebackNote(first *Change) string {
	if v.strict || !v.losesOverdue(v.system, first) {
		return ""
	}
	return fmt.Sprintf("; on %v, Linux would have written back so old a change, and `semantics: %d` does so", v.system, semantics.Writeback.Since())
}

// loss describes a lost change of a name, or n lost changes of a file's content by the first.
func (v *Volume) loss(first *Change, n int) string {
	what := english.Plural(n, "write") + " to"
	switch {
	case first.ofName():
		return first.String()
	case first.Kind == Truncate && n == 1:
		what = "the new size of"
	default:
		if bytes := v.lostBytes(first.file); bytes != "" {
			return bytes
		}
	}
	return fmt.Sprintf("%s %q", what, v.pathOf(first.file))
}

// lostBytes says which written bytes of a file a crash takes. It returns "" if the crash only takes the last writes
// whole, and leaves no zeros in their place.
func (v *Volume) lostBytes(n *inode) string {
	var gaps content // its extents are the lost bytes
	var missed, irregular bool
	appended := int64(MaxSize) // from here on
	for _, c := range v.journal {
		if c.file != n || c.Kind != Write {
			continue
		}
		e := c.extent()
		if e.end() > c.oldSize {
			appended = min(appended, c.oldSize)
		}
		if irregular = irregular || c.left == torn || c.left == kept && missed; c.left == kept {
			gaps.replace(e.off, e.end(), nil)
			continue
		}
		missed = true
		gaps.write(e)
		for _, part := range c.parts {
			gaps.replace(part.off, part.end(), nil)
		}
	}
	f := &n.sides[durable]
	zeros := slices.ContainsFunc(gaps.extents, func(e extent) bool {
		from := max(e.off, appended)
		return from < min(e.end(), f.size) && f.at(from) == 0
	})
	switch {
	case zeros:
		return fmt.Sprintf("%s of %q (it has grown to %s, with zeros for the lost ones)", gaps.ranges(), v.pathOf(n), english.Plural(int(f.size), "byte"))
	case irregular && len(gaps.extents) > 0:
		return fmt.Sprintf("%s of %q (other unsynced bytes survived)", gaps.ranges(), v.pathOf(n))
	}
	return ""
}

// ranges lists where the stored bytes are: "bytes 0-511 and 1024-1535".
func (c *content) ranges() string {
	const most = 4
	var list []string
	for i := 0; i < len(c.extents); i++ {
		from := c.extents[i].off
		for i+1 < len(c.extents) && c.extents[i+1].off == c.extents[i].end() {
			i++
		}
		list = append(list, fmt.Sprintf("%d-%d", from, c.extents[i].end()-1))
	}
	if n := len(list); n > most {
		list = append(list[:most-1], fmt.Sprintf("%d more ranges", n-most+1))
	}
	return "bytes " + english.And(list)
}

// Calls are the names that a program has for its syncs.
type Calls struct {
	Sync, SyncDir string
	ItsSyncDir    string // after "its"
}

// The calls of guests and of handlers.
var (
	GuestCalls   = Calls{Sync: "fsync", SyncDir: "fsync of its directory", ItsSyncDir: "directory's fsync"}
	HandlerCalls = Calls{Sync: "Sync", SyncDir: "env.SyncDir", ItsSyncDir: "env.SyncDir"}
)

func (c *Change) whyUnsynced(calls Calls) string {
	switch {
	case c.sync == never && c.ofName():
		return "its " + calls.ItsSyncDir + " had failed or had no effect"
	case c.sync == never:
		return "its " + calls.Sync + " had failed or had no effect"
	case c.sync != 0 && c.carried:
		return "only the " + calls.Sync + " of another file would have saved it, and that had not finished"
	case c.sync != 0:
		return "its " + calls.Sync + " had not finished"
	case c.ofName():
		return "no " + calls.SyncDir + " followed"
	}
	return "no " + calls.Sync + " followed"
}
