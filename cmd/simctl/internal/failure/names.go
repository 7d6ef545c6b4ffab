package failure

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"distsim/cmd/simctl/internal/files"
	"distsim/faults"
	"distsim/scenarios"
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

// store writes the text of a find's plan to the first path that is free, or has it already. Since no plan replaces
// another, shrunk plans and reports can name their originals by path.
func (f *Finds) store(x *scenarios.Failure, text []byte) (file string, err error) {
	for n := 1; ; n++ {
		file = f.nth(x.Seed, n)
		if f.hasOtherReport(file, x.Plan) {
			continue
		}
		if !hasContent(file) && !hasContent(shrunkFile(file)) {
			if err := files.CreateIn(f.Dir, filepath.Base(file), text); !errors.Is(err, fs.ErrExist) {
				return file, err
			}
		}
		if bytes.Equal(withoutDigests(contentOf(file)), withoutDigests(text)) {
			return file, files.WriteInto(f.Dir, filepath.Base(file), text)
		}
	}
}

// resumedFile is the plan that a seed got before the hunt was resumed, or "" if that is gone or has changed.
func (f *Finds) resumedFile(seed uint64) string {
	for n := 1; f.digests[seed] != "" && hasContent(f.nth(seed, n)); n++ {
		if digestOf(contentOf(f.nth(seed, n))) == f.digests[seed] {
			return f.nth(seed, n)
		}
	}
	return ""
}

func digestOf(plan []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(plan)) }

// traceHash finds the run of a report in its first lines.
var traceHash = regexp.MustCompile(`<meta name="trace-hash" content="(\w+)">`)

// hasOtherReport reports whether the report that belongs to a path is of another run than a plan's. A report that does not
// name its run is taken to be of the plan at that path.
func (f *Finds) hasOtherReport(file string, plan faults.Plan) bool {
	path := filepath.Join(cmp.Or(f.HTML, f.Dir), strings.TrimSuffix(filepath.Base(file), ".yaml")+".html")
	if !hasContent(path) {
		return false
	}
	head := make([]byte, 256)
	if report, err := os.Open(path); err == nil {
		_, _ = io.ReadFull(report, head) // what cannot be read names no run
		report.Close()
	}
	if hash := traceHash.FindSubmatch(head); hash != nil && plan.Expect != nil && plan.Expect.Hash != "" {
		return string(hash[1]) != plan.Expect.Hash
	}
	return !hasContent(file)
}

func shrunkFile(plan string) string { return strings.TrimSuffix(plan, ".yaml") + "-small.yaml" }

// codeDigests matches expect from its key build on, with the indented lines of files, and the parameter hash of a Maelstrom program.
var codeDigests = regexp.MustCompile(`(?m)^(expect: .*), build: [^#\n]*(?:\n  [^#\n]*)*|^(params: .*), hash: [^,}]*`)

// withoutDigests leaves out what an edit of the code changes in a plan even if its run stays the same.
func withoutDigests(plan []byte) []byte { return codeDigests.ReplaceAll(plan, []byte("$1$2")) }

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
