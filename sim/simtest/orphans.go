package simtest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"distsim/internal/hunt"
	"distsim/internal/text/escape"
)

// A saved plan runs only in the test that has its folder. This file finds the plans that a test has left behind when
// it was renamed, nested or moved, since they would otherwise guard nothing without a word.

// A family is a top-level test with its subtests.
type family struct {
	name string

	mu      sync.Mutex
	callers []string // the names of the tests that have run their saved plans
	plans   []string // those plans, as absolute paths
}

var (
	families sync.Map // *family, by the top-level testing.TB
	searched sync.Map // the directories of packages in which a test has looked for plans without a test function
)

// watchPlans takes those that a test is about to run. When its top-level test ends, that fails for any others in its folder.
func (s site) watchPlans(t testing.TB, plans []string) {
	t.Helper()
	if _, done := searched.LoadOrStore(s.dir, true); !done {
		must(t, hunt.TestIsGone(s.reach("."), s.test))
	}
	top, name := topLevel(t), strings.Split(s.test, "/")[0]
	known, isOld := families.LoadOrStore(top, &family{name: name})
	f := known.(*family)
	if !isOld {
		must(t, hunt.TestHasMoved(s.root, s.dir, name))
		top.Cleanup(func() {
			top.Helper()
			families.Delete(top)
			f.report(top, s.dir)
		})
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.callers = append(f.callers, s.test)
	for _, plan := range plans {
		file, _ := filepath.Abs(plan)
		f.plans = append(f.plans, file)
	}
}

// report names the first plan that has not run, unless its subtest was skipped or not selected.
func (f *family) report(top testing.TB, dir string) {
	top.Helper()
	if top.Failed() || top.Skipped() {
		return
	}
	for _, file := range hunt.PlansBelow(filepath.Join(dir, hunt.FolderOf(f.name))) {
		name, _ := filepath.Rel(dir, file)
		name = filepath.ToSlash(name)
		if slices.Contains(f.plans, file) {
			continue
		}
		owner := f.ownerOf(name, top)
		i := slices.IndexFunc(f.callers, func(caller string) bool { return strings.HasPrefix(caller+"/", owner+"/") })
		if i < 0 {
			continue
		}
		text := fmt.Sprintf("simtest: %s never runs, because no test that calls simtest has its folder; "+
			"move it to the folder of its test, such as %s, and correct its scenario, or delete it", escape.Line(name), hunt.FolderOf(f.callers[i]))
		if testing.Short() { // the test may have left out some of its cases
			say(top, text+"\n")
		} else {
			errorf(top, "%s", text)
		}
		return
	}
}

// ownerOf is the innermost test whose folder has a file, among those that t.Run has been called for.
func (f *family) ownerOf(file string, top testing.TB) string {
	owner := f.name
	for _, name := range subtestsOf(top) {
		if len(name) > len(owner) && strings.HasPrefix(file, hunt.FolderOf(name)+"/") {
			owner = name
		}
	}
	return owner
}
