package run

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/sim/input/escape"
)

// filesOf gathers what the guests of a run have read from outside; nil if nothing. Where nodes have different files
// under one path, the digest covers them all.
func filesOf(machines []*guests.Machine) map[string]string {
	digests := map[string][]uint64{}
	for _, m := range machines {
		for name, digest := range m.Files {
			if name = strings.ToValidUTF8(name, "?"); !slices.Contains(digests[name], digest) {
				digests[name] = append(digests[name], digest)
			}
		}
	}
	if len(digests) == 0 {
		return nil
	}
	files := make(map[string]string, len(digests))
	for name, all := range digests {
		var sum uint64
		for _, digest := range all {
			sum += digest
		}
		files[name] = fmt.Sprintf("%016x", sum)
	}
	return files
}

// ChangedFiles names the libraries, mounted files and images that differ from those of the run that a plan has
// recorded, in a sentence. It is "" if there are none.
func (r *Result) ChangedFiles(e *faults.Expect) string {
	var changed, unshared []string
	for _, name := range slices.Sorted(maps.Keys(r.Files)) {
		if was, known := e.Files[name]; !known {
			unshared = append(unshared, name)
		} else if was != r.Files[name] {
			changed = append(changed, name)
		}
	}
	if len(changed) > 0 {
		return "changed since the plan was recorded: " + someFiles(changed)
	}
	for _, name := range slices.Sorted(maps.Keys(e.Files)) {
		if r.Files[name] == "" {
			unshared = append(unshared, name)
		}
	}
	// Another build or plan would explain why the run reads other files.
	if len(unshared) == 0 || len(e.Files) == 0 || e.Hash == "" || e.Hash == r.hash() || !SameBuild(e.Build, r.build()) {
		return ""
	}
	return "read by only one of this run and the recorded one, so probably added or removed: " + someFiles(unshared)
}

func someFiles(names []string) string {
	const most = 5
	text := escape.Line(strings.Join(names[:min(len(names), most)], ", "))
	if len(names) > most {
		text += fmt.Sprintf(" and %d more", len(names)-most)
	}
	return text
}
