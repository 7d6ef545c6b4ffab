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
	"strings"

	"distsim/internal/files"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/limited"
)

// numbered is NAME, NAME.2, and so on.
func numbered(name string, n int) string {
	if n > 1 {
		return fmt.Sprint(name, ".", n)
	}
	return name
}

// nth is the path of a seed's n-th plan: NAME-SEED.yaml, NAME.2-SEED.yaml, and so on.
func (f *Finds) nth(seed uint64, n int) string {
	return filepath.Join(f.Dir, fmt.Sprintf("%s-%d.yaml", numbered(f.Subject.Name, n), seed))
}

// store writes a plan to the first path that is free, or has it already. Since no plan replaces another, shrunk plans and
// reports can name their originals by path.
func (f *Finds) store(seed uint64, plan []byte) (file string, err error) {
	for n := 1; ; n++ {
		file = f.nth(seed, n)
		report := filepath.Join(cmp.Or(f.HTML, f.Dir), strings.TrimSuffix(filepath.Base(file), ".yaml")+".html")
		stamp := stampIn(report)
		if stamp != "" && stamp != stampOf(plan) {
			continue
		}
		if !hasContent(file) && !hasContent(shrunkFile(file)) && (stamp != "" || !hasContent(report)) {
			if err := files.CreateIn(f.Dir, filepath.Base(file), plan); !errors.Is(err, fs.ErrExist) {
				return file, err
			}
		}
		if sameRun(contentOf(file), plan) {
			return file, refresh(file, plan)
		}
	}
}

// storeExtra is store for the plan of a further cause or of a doubt. Its name ends with its kind and a hash of the cause.
func (f *Finds) storeExtra(seed uint64, kind, cause string, plan []byte) (file string, err error) {
	for n := 1; ; n++ {
		name := fmt.Sprintf("%s-%d-%s-%.3x.yaml", numbered(f.Subject.Name, n), seed, kind, sha256.Sum256([]byte(cause)))
		file = filepath.Join(f.Dir, name)
		if sameRun(contentOf(file), plan) {
			return file, refresh(file, plan)
		}
		if hasContent(file) {
			continue
		}
		err = files.CreateIn(f.Dir, name, plan)
		if !errors.Is(err, fs.ErrExist) {
			return file, err
		}
	}
}

// refresh gives the file of an equal plan the digests of today's code, unless the hunt has read it as an input.
func refresh(file string, plan []byte) error {
	if files.IsInput(file) {
		return nil
	}
	return files.WriteInto(filepath.Dir(file), filepath.Base(file), files.Verified, plan)
}

// storeReport writes the report of a plan as NAME.html, or under a numbered name if another run has taken that since the
// plan was stored. It returns the name without the extension.
func storeReport(dir, name string, plan, report []byte) (string, error) {
	stamp := stampOf(plan)
	report = append(report, stamp...)
	for n := 1; ; n++ {
		file := numbered(name, n) + ".html"
		if err := files.CreateIn(dir, file, report); !errors.Is(err, fs.ErrExist) {
			return numbered(name, n), err
		}
		if stampIn(filepath.Join(dir, file)) == stamp {
			return numbered(name, n), files.WriteInto(dir, file, files.Verified, report)
		}
	}
}

const stampPrefix = "<!-- plan "

// stampOf is the last line of a plan's report.
func stampOf(plan []byte) string {
	return fmt.Sprintf("%s%.8x -->\n", stampPrefix, sha256.Sum256(withoutDigests(plan)))
}

// stampIn is "" for a report that cannot be read, or that no hunt has written.
func stampIn(report string) string {
	if !hasContent(report) {
		return ""
	}
	f, err := os.Open(report)
	if err != nil {
		return ""
	}
	defer f.Close()
	end := make([]byte, len(stampOf(nil)))
	if _, err = f.Seek(-int64(len(end)), io.SeekEnd); err == nil {
		_, err = io.ReadFull(f, end)
	}
	if err != nil || !bytes.HasPrefix(end, []byte(stampPrefix)) {
		return ""
	}
	return string(end)
}

// resumedFile is the plan that a seed got before the hunt was resumed, or "" if that is gone or has changed.
func (f *Finds) resumedFile(seed uint64) string {
	_, name, _ := strings.Cut(f.digests[seed], " ")
	if file := filepath.Join(f.Dir, filepath.Base(name)); digestOf(file, contentOf(file)) == f.digests[seed] {
		return file
	}
	return ""
}

// digestOf identifies a plan file in a journal: the hash of its content, a space, and its name.
func digestOf(file string, plan []byte) string {
	return fmt.Sprintf("%.8x %s", sha256.Sum256(plan), filepath.Base(file))
}

func shrunkFile(plan string) string { return strings.TrimSuffix(plan, ".yaml") + "-small.yaml" }

// codeDigests matches expect from its key build on, with the indented lines of files, and the parameter hash of a Maelstrom program.
var codeDigests = lazyregexp.New(`(?m)^(expect: .*), build: [^#\n]*(?:\n  [^#\n]*)*|^(params: .*), hash: [^,}]*`)

// sameRun reports whether two plans differ at most in their digests, and in that only the new one names its semantics.
// Both have the hash of their trace and their verdicts.
func sameRun(old, plan []byte) bool {
	old, plan = withoutDigests(old), withoutDigests(plan)
	return bytes.Equal(old, plan) || bytes.Equal(old, semanticsLine.ReplaceAll(plan, nil))
}

var semanticsLine = lazyregexp.New(`(?m)^semantics: \d+\n`)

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
