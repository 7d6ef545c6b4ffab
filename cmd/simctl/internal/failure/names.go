package failure

import (
	"bytes"
	"cmp"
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
		if file := f.nth(seed, n); f.free(file) || bytes.Equal(withoutDigests(contentOf(file)), withoutDigests(plan)) {
			return file
		}
	}
}

// resumedFile is the plan that a seed got before the hunt was resumed, or "" if it takes a run to tell which that is.
func (f *Finds) resumedFile(seed uint64) string {
	if _, had := slices.BinarySearch(f.before, seed); !had {
		return ""
	}
	file := f.nth(seed, 1)
	if old, _ := planfile.DecodeFor(file, contentOf(file), planfile.Verbatim); !f.Subject.Owns(old) { // its head is enough
		return ""
	}
	return file
}

// free reports whether there is no plan at a path, and no shrunk plan or report of one.
func (f *Finds) free(plan string) bool {
	report := filepath.Join(cmp.Or(f.HTML, f.Dir), strings.TrimSuffix(filepath.Base(plan), ".yaml")+".html")
	return !hasContent(plan) && !hasContent(shrunkFile(plan)) && !hasContent(report)
}

func shrunkFile(plan string) string { return strings.TrimSuffix(plan, ".yaml") + "-small.yaml" }

// digests matches the end of a plan from the key build on, up to any comment, and the parameter hash of a Maelstrom program.
var digests = regexp.MustCompile(`(?m)^(expect: .*), build: [^#]*|^(params: .*), hash: [^,}]*`)

// withoutDigests leaves out what an edit of the code changes in a plan even if its run stays the same.
func withoutDigests(plan []byte) []byte { return digests.ReplaceAll(plan, []byte("$1$2")) }

func hasContent(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0
}

// contentOf is nil for a file that is not regular, or cannot be read.
func contentOf(file string) []byte {
	if !hasContent(file) {
		return nil
	}
	data, _ := files.Read(file, limited.Plan)
	return data
}
