package failure

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/files"
	"distsim/internal/shrunk"
	"distsim/sim/input/limited"
)

// reportList is a file beside the plans that lists their reports in other folders. Each line has a digest and a relative path.
const reportList = ".reports"

const maxReport = 256 << 20 // bytes of a report on that list

// beside is the path of a plan with another ending.
func beside(plan, ending string) string { return strings.TrimSuffix(plan, ".yaml") + ending }

// watch returns a function to call after a plan is written. If that has replaced another plan, it deals with the files
// that belong to the old one.
func (f *Finds) watch(plan string) (written func()) {
	before := contentOf(plan)
	if before == "" {
		return func() {}
	}
	reports := f.reportsOf(plan)
	return func() {
		if contentOf(plan) == before {
			return
		}
		for report, old := range reports {
			if now, err := os.Lstat(report); err == nil && os.SameFile(old, now) && now.ModTime().Equal(old.ModTime()) {
				os.Remove(report) // the plan matters more than a failure of this
			}
		}
		if kept := beside(plan, "-original.yaml"); linkTo(kept).MatchString(before) && !linkTo(kept).MatchString(contentOf(plan)) {
			os.Remove(kept)
		}
		if err := f.keepOriginal(plan, before); err != nil {
			f.Subject.Env.Notef("%s is no longer the original of its shrunk plan: %v", plan, err)
		}
	}
}

// keepOriginal saves the old text of a replaced plan as NAME-small-original.yaml if NAME-small.yaml was shrunk
// from it, and links that to the copy.
func (f *Finds) keepOriginal(plan, old string) error {
	small := beside(plan, "-small.yaml")
	text, kept := contentOf(small), filepath.Base(beside(small, "-original.yaml"))
	at := linkTo(plan).FindStringSubmatchIndex(text)
	if at == nil {
		return nil
	}
	defer f.watch(small)() // its report links to the old one
	out, err := files.Open(small)
	if err == nil {
		err = files.WriteInto(filepath.Dir(plan), kept, []byte(old))
	}
	if err != nil {
		return err
	}
	return out.Write([]byte(text[:at[2]] + kept + text[at[3]:])) // the user's edits and comments stay
}

// linkTo matches the key with which a shrunk plan names a file in its own folder.
func linkTo(original string) *regexp.Regexp {
	return regexp.MustCompile(`\boriginal: ["']?(` + regexp.QuoteMeta(filepath.Base(original)) + `)["',}\s]`)
}

// reportsOf finds the writable reports of a plan: in the hunt's folders, and where earlier hunts have left them.
func (f *Finds) reportsOf(plan string) map[string]os.FileInfo {
	name := filepath.Base(beside(plan, ".html"))
	paths := []string{filepath.Join(f.Dir, name), filepath.Join(cmp.Or(f.HTML, f.Dir), name)}
	for _, line := range f.listedReports() {
		_, link, _ := strings.Cut(line, " ")
		if path := filepath.Join(f.Dir, link); filepath.Base(path) == name && f.lineOf(path) == line { // else it is another report by now
			paths = append(paths, path)
		}
	}
	reports := map[string]os.FileInfo{}
	for _, path := range paths {
		if info, err := os.Lstat(path); err == nil && info.Mode().IsRegular() && info.Mode()&0o200 != 0 {
			reports[path] = info
		}
	}
	return reports
}

// noteReports adds reports outside the folder of the plans to its list.
func (f *Finds) noteReports(reports []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(reports) == 0 || len(f.files) == 0 || shrunk.Link(f.Dir, f.HTML) == "" {
		return
	}
	lines := f.listedReports()
	for _, report := range reports {
		line := f.lineOf(report)
		if _, link, ok := strings.Cut(line, " "); ok {
			lines = append(slices.DeleteFunc(lines, func(old string) bool { return strings.HasSuffix(old, " "+link) }), line)
		}
	}
	if err := files.WriteInto(f.Dir, reportList, []byte(strings.Join(lines, "\n")+"\n")); err != nil {
		f.Subject.Env.Notef("--out: %v; a later hunt will not remove outdated reports from %s", err, f.HTML)
	}
}

func (f *Finds) listedReports() []string {
	return strings.FieldsFunc(contentOf(filepath.Join(f.Dir, reportList)), func(r rune) bool { return r == '\n' })
}

// lineOf is a report's line in the list, or "" if it cannot be read.
func (f *Finds) lineOf(report string) string {
	text, link := readRegular(report, maxReport), shrunk.Link(filepath.Join(f.Dir, reportList), report)
	if text == nil || link == "" {
		return ""
	}
	return fmt.Sprintf("%x %s", sha256.Sum256(text), link)
}

// contentOf is the text of a plan, or "" if that is no regular file.
func contentOf(plan string) string { return string(readRegular(plan, limited.Plan)) }

func readRegular(file string, limit int64) []byte {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	data, _ := files.Read(file, limit)
	return data
}
