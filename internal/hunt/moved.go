package hunt

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distsim/internal/child"
	"distsim/internal/text/escape"
)

// PlansBelow lists the saved plans in a folder and its subfolders.
func PlansBelow(folder string) (files []string) {
	_ = filepath.WalkDir(folder, func(dir string, e fs.DirEntry, err error) error {
		if err != nil || !e.IsDir() {
			return nil
		}
		plans, _ := PlansIn(dir) // a test reports that for its own folder
		for _, plan := range plans {
			files = append(files, filepath.FromSlash(plan))
		}
		return nil
	})
	return files
}

// TestHasMoved returns an error if another package of a module has committed plans for a test, but no longer the test itself.
// That package may have no test left that would notice.
func TestHasMoved(root, dir, test string) error {
	for _, file := range committedPlans(root) {
		from, _, found := strings.Cut("/"+file, "/"+FolderOf(test)+"/")
		old := filepath.Join(root, from)
		if found && old != dir && isPackageOf(root, from) && isPlan(filepath.Join(root, file)) && !slices.Contains(TestsIn(old), test) {
			return fmt.Errorf("%s never runs, because %s is no longer in that package; move the plan to %s in this one and correct its scenario, or delete it",
				escape.Line(file), test, FolderOf(test))
		}
	}
	return nil
}

// isPackageOf reports whether the go command would take a path, which begins with a slash, for a package of a module.
func isPackageOf(root, path string) bool {
	for name := range strings.SplitSeq(path, "/") {
		root = filepath.Join(root, name)
		if _, err := os.Stat(filepath.Join(root, "go.mod")); name == "testdata" || name == "vendor" || name != "" && err == nil {
			return false
		}
	}
	return true
}

var committed sync.Map // func() []string, by the root of a module

// committedPlans asks git, since go test would forget a cached pass after any change in a folder that the test has listed.
// Outside a repository there are none.
func committedPlans(root string) []string {
	list, _ := committed.LoadOrStore(root, sync.OnceValue(func() []string {
		if root == "" {
			return nil
		}
		text, _ := child.Command(context.Background(), "", "git", "-C", root, "ls-files", "-z", "--", "*"+PlanRoot+"/*.yaml").Text("git")
		return strings.Split(text, "\x00")
	}))
	return list.(func() []string)()
}
