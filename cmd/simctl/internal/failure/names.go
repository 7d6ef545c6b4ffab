package failure

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/files"
	"distsim/faults/planfile"
	"distsim/sim/input/limited"
)

// nth is the path of a seed's n-th plan: NAME-SEED.yaml, NAME.2-SEED.yaml, and so on.
func (f *Finds) nth(seed uint64, n int) string {
	name := f.Subject.Name
	if n > 1 {
		name = fmt.Sprint(name, ".", n)
	}
	return filepath.Join(f.Dir, fmt.Sprintf("%s-%d.yaml", name, seed))
}

// fileFor is the first path that has this plan already, or is free. Since no plan replaces another, shrunk plans and
// reports can name their originals by path.
func (f *Finds) fileFor(seed uint64, plan []byte) string {
	for n := 1; ; n++ {
		if file := f.nth(seed, n); free(file) || bytes.Equal(withoutBuild(contentOf(file, limited.Plan)), withoutBuild(plan)) {
			return file
		}
	}
}

// resumedFile is the plan that a seed got before the hunt was resumed, or "" if it takes a run to tell which that is.
func (f *Finds) resumedFile(seed uint64) string {
	if _, had := slices.BinarySearch(f.before, seed); !had || !free(f.nth(seed, 2)) {
		return ""
	}
	file := f.nth(seed, 1)
	if old, _ := planfile.DecodeFor(file, contentOf(file, limited.Plan), planfile.Verbatim); !f.Subject.Owns(old) { // its head is enough
		return ""
	}
	return file
}

// free reports whether there is neither a plan at a path, nor one that was shrunk from it.
func free(plan string) bool { return !hasContent(plan) && !hasContent(shrunkFile(plan)) }

func shrunkFile(plan string) string { return strings.TrimSuffix(plan, ".yaml") + "-small.yaml" }

var buildKey = regexp.MustCompile(`(?m)^(expect: .*), build: [^,}]*`)

// withoutBuild leaves out the one key in which two builds' plans of the same run differ.
func withoutBuild(plan []byte) []byte { return buildKey.ReplaceAll(plan, []byte("$1")) }

func hasContent(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0
}

// contentOf is nil for a file that is not regular, or cannot be read.
func contentOf(file string, limit int64) []byte {
	if !hasContent(file) {
		return nil
	}
	data, _ := files.Read(file, limit)
	return data
}
