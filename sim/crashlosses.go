package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Erased describes data that a disk lost in a crash. Reports show it.
type Erased struct {
	Crash uint64 // the trace record of the crash
	Words string // the description, such as: 2 writes to "log": its Sync had not finished
}

// survival is how much of an unsynced operation a crash has left.
type survival uint8

const (
	opLost survival = iota
	opTorn
	opKept
)

// unsyncedFiles names the files whose data is not durable, or else the directory if a name is not.
func (d *disk) unsyncedFiles() string {
	if d.volume != nil && d.volume.Unsynced() > 0 {
		return "changes to files"
	}
	if len(d.journal) == 0 {
		return ""
	}
	var written []*inode
	directory := ""
	for i := range d.journal {
		switch op := &d.journal[i]; {
		case op.ghost || op.isEmptyWrite():
		case op.kind == writeOp || op.kind == truncateOp:
			if !slices.Contains(written, op.file) {
				written = append(written, op.file)
			}
		default:
			directory = "directory"
		}
	}
	names := slices.DeleteFunc(slices.Clone(d.names.sorted()), func(name string) bool { return !slices.Contains(written, d.names.get(name)) })
	for i, name := range names {
		names[i] = fmt.Sprintf("%q", name)
	}
	return cmp.Or(strings.Join(names, ", "), directory)
}

// noteErased lists what the crash of a record has taken, file by file. The disk still has its journal
// and the names that the process saw.
func (t *Trace) noteErased(crash uint64, d *disk) {
	note := func(words string) {
		if words != "" {
			t.Erased = append(t.Erased, Erased{crash, words})
		}
	}
	for _, name := range d.names.sorted() {
		if f := d.names.get(name); d.durable.get(name) != f {
			note(d.lostName(name, f))
		} else {
			note(d.lostData(name, f))
		}
	}
	for i := range d.journal {
		if op := &d.journal[i]; op.kind == unlinkOp && op.left == opLost && d.names.get(op.name) == nil && d.durable.get(op.name) != nil {
			note(fmt.Sprintf("the removal of %q: %s", op.name, op.unsynced("env.SyncDir")))
		}
	}
}

// lostName describes a creation or a rename that did not survive.
func (d *disk) lostName(name string, f *inode) string {
	for i := len(d.journal) - 1; i >= 0; i-- {
		switch op := &d.journal[i]; {
		case op.file != f || op.name != name || op.left != opLost:
		case op.kind == linkOp:
			return fmt.Sprintf("the new file %q: %s", name, op.unsynced("env.SyncDir"))
		case op.kind == renameOp:
			return fmt.Sprintf("the rename of %q to %q: %s", op.old, name, op.unsynced("env.SyncDir"))
		}
	}
	return ""
}

// lostData describes the writes and truncations of a file that did not survive whole.
func (d *disk) lostData(name string, f *inode) string {
	var first *diskOp
	n, hole := 0, ""
	for i := range d.journal {
		switch op := &d.journal[i]; {
		case op.file != f || op.isEmptyWrite():
		case op.left != opKept && (op.kind == writeOp || op.kind == truncateOp):
			if n++; first == nil {
				first = op
			}
		case op.kind == writeOp && first != nil && first.kind == writeOp && op.off > first.off:
			hole = ", but kept a later write, which leaves a hole"
		}
	}
	var what string
	switch {
	case n == 0:
		return ""
	case first.left == opTorn && n == 1:
		what = "part of a torn write to"
	case first.left == opTorn:
		what = fmt.Sprintf("%d writes, the first one torn, to", n)
	case n > 1:
		what = fmt.Sprintf("%d writes to", n)
	case first.kind == truncateOp:
		what = "the truncation of"
	default:
		what = "1 write to"
	}
	return fmt.Sprintf("%s %q%s: %s", what, name, hole, first.unsynced("Sync"))
}

// unsynced says why an operation was not durable; call is what would have made it so.
func (op *diskOp) unsynced(call string) string {
	switch op.sync {
	case 0:
		return "no " + call + " followed"
	case neverDurable:
		return "its " + call + " had failed or had no effect"
	}
	return "its " + call + " had not finished"
}
