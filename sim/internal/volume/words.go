package volume

import "fmt"

// String describes a change for people.
func (c *Change) String() string {
	switch c.Kind {
	case Write:
		return fmt.Sprintf("%s at %d", count(len(c.Data), "byte"), c.Off)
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

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Erased describes what a crash takes, in the order of the journal. Call it before PowerOff.
func (v *Volume) Erased() []string {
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
		words[i] = v.loss(c, changes[c.file]) + ": " + c.whyUnsynced()
	}
	return words
}

// loss describes a lost change of a name, or n lost changes of a file's content by the first.
func (v *Volume) loss(first *Change, n int) string {
	what := count(n, "write") + " to"
	switch {
	case first.ofName():
		return first.String()
	case first.left == torn && n == 1:
		what = "part of a torn write to"
	case first.left == torn:
		what = fmt.Sprintf("%d writes, the first one torn, to", n)
	case first.Kind == Truncate && n == 1:
		what = "the new size of"
	}
	return fmt.Sprintf("%s %q", what, v.pathOf(first.file))
}

func (c *Change) whyUnsynced() string {
	call := "fsync"
	if c.ofName() {
		call = "directory's fsync"
	}
	switch {
	case c.sync == never:
		return "its " + call + " had failed or had no effect"
	case c.sync != 0:
		return "its fsync had not finished"
	case c.ofName():
		return "no fsync of its directory followed"
	}
	return "no fsync followed"
}
