// Package widen adapts the stalls of a plan to sources that may have been edited since it was recorded.
package widen

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/guests"
)

// Plans returns the plan with all lines stalled of the functions in which it stalls one, then of those files,
// and then of the whole program, as a statement may have moved anywhere. It returns none if the plan lists no lines.
func Plans(p faults.Plan) (all []faults.Plan) {
	for _, wider := range []func(string) string{toFunction, toFile} {
		q, changed := p.Clone(), false
		for i, e := range q.Faults {
			if f, ok := e.Fault.(faults.Stall); ok && slices.ContainsFunc(f.Lines, inSource) {
				lines := make([]string, len(f.Lines))
				for k, line := range f.Lines {
					_, suffix := guests.CutSuffix(guests.SiteOf(line))
					lines[k] = wider(line) + suffix
				}
				slices.Sort(lines)
				f.Lines = slices.Compact(lines)
				q.Faults[i].Fault, changed = f, true
			}
		}
		if q.Expect = nil; changed && (len(all) == 0 || all[0].GoString() != q.GoString()) {
			all = append(all, q)
		}
	}
	if len(all) == 0 {
		return nil
	}
	everywhere := all[0].Clone()
	for i, e := range everywhere.Faults {
		if f, ok := e.Fault.(faults.Stall); ok && slices.ContainsFunc(f.Lines, inSource) {
			f.Lines, f.OneIn, f.SkipAtomics = nil, 1, !slices.ContainsFunc(f.Lines, guests.HasSuffix)
			everywhere.Faults[i].Fault = f
		}
	}
	return append(all, everywhere)
}

// inSource is false for a system call of a native program, which no edit moves.
func inSource(line string) bool { return !guests.IsCall(line) }

// inner is what follows the name of a function in that of its closures, which the compiler numbers, and of a line.
var inner = regexp.MustCompile(`(\.(func|gowrap|deferwrap)\d|-range\d|\+).*`)

// toFunction takes the file of a line that is named by its number.
func toFunction(line string) string {
	site := guests.SiteOf(line)
	if strings.Contains(site, ":") {
		return toFile(line)
	}
	return inner.ReplaceAllString(site, "") + "+*"
}

// toFile leaves out the folders, which may have a version.
func toFile(line string) string {
	colon := strings.LastIndexByte(line, ':')
	if colon < 0 {
		return toFunction(line)
	}
	return path.Base(line[:colon]) + ":*"
}
