package run

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

// filesOf gathers what the guests of a run have read from outside, and their programs that were not declared; nil if
// nothing. Where nodes have different files under one path, the digest covers them all.
func filesOf(machines []*guests.Machine, declared []guests.Program) map[string]string {
	digests := map[string][]uint64{}
	add := func(name string, digest uint64) {
		name = strings.ToValidUTF8(name, "?")
		if !slices.Contains(digests[name], digest) {
			digests[name] = append(digests[name], digest)
		}
	}
	for _, m := range machines {
		for name, digest := range m.Files {
			add(name, digest)
		}
		for _, p := range m.Programs {
			if !slices.Contains(declared, p) {
				sum := sha256.Sum256([]byte(p.Digest))
				add("the program "+p.Name, binary.BigEndian.Uint64(sum[:]))
			}
		}
	}
	files := make(map[string]string, len(digests))
	for _, m := range machines {
		for name, digest := range m.Images {
			files[guests.ContainerFile+name] = digest
		}
	}
	if len(digests)+len(files) == 0 {
		return nil
	}
	for name, all := range digests {
		var sum uint64
		for _, digest := range all {
			sum += digest
		}
		files[name] = fmt.Sprintf("%016x", sum)
	}
	for _, m := range machines {
		if m.Processor != "" {
			files[guests.ProcessorFile] = m.Processor
		}
	}
	return files
}

// ChangedFiles names the programs, libraries, mounted files and images that differ from those of the run that a plan has
// recorded, in a sentence. It is "" if there are none. It names another processor only if the trace hashes differ.
func (r *Result) ChangedFiles(e *faults.Expect) string {
	var changed, unshared []string
	for _, name := range slices.Sorted(maps.Keys(r.Files)) {
		if name == guests.ProcessorFile {
			continue
		}
		if was, known := e.Files[name]; !known {
			unshared = append(unshared, name)
		} else if was != r.Files[name] {
			changed = append(changed, changeOf(name, was, r.Files[name]))
		}
	}
	slices.SortStableFunc(changed, programsFirst)
	changed = slices.Concat(r.replacedPrograms(e), r.replacedProcessor(e), changed)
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

// changeOf names an entry of a plan's files that differs.
func changeOf(name, was, now string) string {
	const shown = len("sha256:") + 12
	if program, isDisk := strings.CutPrefix(name, guests.ImageFile); isDisk {
		return "the prepared disk of " + program
	}
	if strings.HasPrefix(name, guests.ContainerFile) {
		return fmt.Sprintf("%s (it was %.*s, and is %.*s)", name, shown, was, shown, now)
	}
	return name
}

// changedBetween lists the real files that two runs have both read, with different contents.
func changedBetween(a, b *Result) (changed []string) {
	for _, name := range slices.Sorted(maps.Keys(a.Files)) {
		if now, read := b.Files[name]; read && path.IsAbs(name) && now != a.Files[name] {
			changed = append(changed, name)
		}
	}
	return changed
}

// replacedProcessor describes the one of native programs, if it can explain another trace hash.
func (r *Result) replacedProcessor(e *faults.Expect) []string {
	was, now := e.Files[guests.ProcessorFile], r.Files[guests.ProcessorFile]
	if was == "" || now == "" || was == now || e.Hash == r.hash() {
		return nil
	}
	return []string{fmt.Sprintf("%s (it was %s; it is %s)", guests.ProcessorFile, was, now)}
}

// replacedPrograms describes those that the run has started from another path than the recorded one, such as the
// interpreter that is first in PATH.
func (r *Result) replacedPrograms(e *faults.Expect) (all []string) {
	for _, now := range onlyIn(r.Files, e.Files) {
		name := programName(now)
		for _, was := range onlyIn(e.Files, r.Files) {
			if name != "" && name == programName(was) {
				all = append(all, fmt.Sprintf("the program %s (it was %s, and is %s)", name, was, now))
			}
		}
	}
	return all
}

func onlyIn(files, others map[string]string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return others[name] != "" })
}

// programName is that of a file in a folder of programs, without its version: python for /usr/bin/python3.11. It is ""
// for other files.
func programName(file string) string {
	if dir := path.Base(path.Dir(file)); dir != "bin" && dir != "sbin" {
		return ""
	}
	return strings.TrimRight(path.Base(file), "0123456789.-")
}

func programsFirst(a, b string) int {
	return min(len(programName(b)), 1) - min(len(programName(a)), 1)
}

func someFiles(names []string) string { return escape.Line(english.Some(names, 5)) }
