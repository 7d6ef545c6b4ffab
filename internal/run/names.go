package run

import (
	"bytes"
	"encoding/binary"
	"os"
	"slices"
	"unicode/utf8"
)

// mostDraws bounds Facts.Draws. Code with more kinds computes their names, which therefore change with the run.
const mostDraws = 100

// addNames says what the code calls things, so that a plan which is older than those names can be recognized.
func (t *attempt) addNames(r *Result) {
	if len(t.opt.Names) > 0 || t.settings.RecordsDraws && len(r.Findings) > 0 {
		if kinds := t.world.Internals().Draws(); len(kinds) <= mostDraws {
			r.Draws = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "" || !utf8.ValidString(kind) })
		}
	}
	if len(t.opt.Names) > 0 {
		r.Linked = linkedTypes(t.opt.Names)
	}
}

// linkedTypes returns those names, such as raft.Append, for which the executable has a type.
func linkedTypes(names []string) (linked []string) {
	path, _ := os.Executable()
	program, _ := os.ReadFile(path) // if it cannot be read, only runs show what the code has
	for _, name := range names {
		stored := append(binary.AppendUvarint(nil, uint64(1+len(name))), "*"+name...) // as package reflect reads it
		if bytes.Contains(program, stored) {
			linked = append(linked, name)
		}
	}
	return linked
}
