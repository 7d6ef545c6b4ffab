package main

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distsim/.ci/explaineval/score"
	"distsim/.ci/explaineval/variants"
	"distsim/internal/zoo"
	"distsim/scenarios"
)

const fixturesDir = "testdata/protocols"

// fixtures are the protocols in fixturesDir, with their bugs.
var fixtures = map[string][]string{
	"abd":           {"FastReadIgnoresWriter", "TagReused", "AckBeforeSync", "DuplicatesCount"},
	"vr":            {"TruncateBeforeTransfer", "StartViewRepeated", "ViewNotSaved", "LongestLogWins"},
	"primarybackup": {"LeaseFromPong", "NoDriftMargin", "TransferOmitsClients", "ReadyOfOldView"},
}

// handWritten is the bug that no search finds. It has one run, from its plan.
const handWritten = "NoDriftMargin"

type bug struct {
	set, name string
	folder    string     // in the cache; changes with the patch
	patch     *zoo.Patch // nil for the bugs of the fixtures
	job       score.Job
	problem   string // why it cannot be switched
}

// is reports whether a name on the command line means this bug.
func (b *bug) is(typed string) bool { return typed == b.name || b.patch != nil && b.patch.Is(typed) }

func (b *bug) merged(v variants.Bug) {
	b.job.Number, b.job.Funcs, b.job.Fields, b.job.Closures = v.Number, v.Funcs, v.Fields, v.Closures
}

// addBugs adds the bugs of all sets to a Merger, so that the build does not depend on the selection.
func addBugs(root string, m *variants.Merger) ([]*bug, error) {
	all, err := addPatches(root, "zoo", m)
	if err != nil {
		return nil, err
	}
	for _, protocol := range slices.Sorted(maps.Keys(fixtures)) {
		for _, name := range fixtures[protocol] {
			b := &bug{set: "fixtures", name: name, folder: name, job: score.Job{Scenario: protocol}}
			if name == handWritten {
				b.job.Plan = filepath.Join(root, "sim/simtest/internal/fixtures/testdata", name+".yaml")
			}
			b.merged(m.AddFlag(fixturesDir+"/"+protocol, name))
			all = append(all, b)
		}
	}
	heldOut, err := addPatches(root, "heldout", m)
	return append(all, heldOut...), err
}

func addPatches(root, set string, m *variants.Merger) (all []*bug, err error) {
	files, err := fs.Glob(os.DirFS(root), "testdata/"+set+"/*"+zoo.Extension)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		b, err := readPatch(filepath.Join(root, file), set)
		if err != nil {
			return nil, err
		}
		patched, err := b.patch.Sources(root)
		if err != nil {
			return nil, err
		}
		v, err := m.AddPatch(patched)
		if b.merged(v); err != nil {
			b.problem = "cannot be switched: " + err.Error()
		}
		all = append(all, b)
	}
	slices.SortStableFunc(all, func(a, b *bug) int { return a.patch.Zoo - b.patch.Zoo })
	return all, nil
}

// blackBox is the header line that the zoo's format lacks.
var blackBox = regexp.MustCompile(`(?m)^Hunt: black-box\r?$`)

func readPatch(file, set string) (*bug, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	known := scenarios.All()
	for name := range fixtures {
		known = append(known, &scenarios.Scenario{Name: name})
	}
	p, err := zoo.Parse(file, blackBox.ReplaceAllString(string(text), ""), known)
	if err != nil {
		return nil, err
	}
	return &bug{set: set, name: p.Name, folder: fmt.Sprintf("%s-%.4x", p.Name, sha256.Sum256(text)), patch: p,
		job: score.Job{Scenario: p.Scenario, Set: p.Settings(), Drawn: p.Shape != "", BlackBox: blackBox.Match(text)}}, nil
}

// selected returns the bugs that belong to one of the sets and, if there are names, have one of them.
func selected(all []*bug, sets, names []string) ([]*bug, error) {
	for _, set := range sets {
		if !slices.Contains(allSets, set) {
			return nil, fmt.Errorf("-sets: there is no set %q; want some of %s", set, strings.Join(allSets, ","))
		}
	}
	all = slices.DeleteFunc(slices.Clone(all), func(b *bug) bool {
		return !slices.Contains(sets, b.set) || len(names) > 0 && !slices.ContainsFunc(names, b.is)
	})
	for _, name := range names {
		if !slices.ContainsFunc(all, func(b *bug) bool { return b.is(name) }) {
			return nil, fmt.Errorf("-bugs: there is no bug %q in %s", name, strings.Join(sets, ","))
		}
	}
	return all, nil
}

// files is the path of a run's files in the cache, without an extension. Runs are numbered from 1.
func (b *bug) files(cache string, run int) string {
	return filepath.Join(cache, b.set, b.folder, strconv.Itoa(run))
}
