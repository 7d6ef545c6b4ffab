package simtest

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path"
	"strings"

	"distsim/sim/input/escape"
	"distsim/sim/run/page"
	"distsim/sim/run/triage"
)

// smallPage writes the page of a small run beside its plan, with a link to that of the whole one.
func (r *runner) smallPage(f *triage.Failure, plan, whole string) string {
	report := f.Page(r.site.test)
	report.Shows, report.Replay, report.Whole = r.site.pkg, r.site.replay(plan), path.Base(pageFile(whole))
	var text bytes.Buffer
	err := page.Write(&text, report)
	return written(pageFile(plan), text.Bytes(), err)
}

// toldBy is an explanation as text.
func toldBy(write func(w io.Writer, width int) error) string {
	var s strings.Builder
	if write(&s, whyWidth) != nil {
		return ""
	}
	return strings.TrimRight(s.String(), "\n")
}

// pageFile is where the page of a plan's run is.
func pageFile(plan string) string { return strings.TrimSuffix(plan, path.Ext(plan)) + ".html" }

// written writes a page and says where it is.
func written(file string, text []byte, err error) string {
	if err == nil {
		err = os.WriteFile(file, text, 0o644)
	}
	if err != nil {
		return fmt.Sprintf("  the page of the run could not be written: %v\n", err)
	}
	return "  page: " + escape.Line(file) + "\n"
}

// page writes a failed run as a web page beside its plan, and says where.
func (r *runner) page(o *Outcome, plan string) string {
	if o.record == nil {
		return ""
	}
	var text bytes.Buffer
	err := page.Write(&text, page.Run{Title: fmt.Sprintf("%s, seed %d", r.site.test, o.Plan.Seed), Shows: r.site.pkg,
		Replay: r.site.replay(plan), Result: o.record, Stories: o.stories})
	return written(pageFile(plan), text.Bytes(), err)
}
