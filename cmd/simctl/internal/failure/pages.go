package failure

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/describe/story"
	"distsim/internal/explain/outline"
	"distsim/internal/files"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// PageKind is that of all HTML reports and their indexes.
var PageKind = files.Kind{Name: page.Kind, Is: page.Is}

// Index is the file that lists the reports of a folder.
const Index = "index.html"

// Page is a recorded run with what its page says about it.
func Page(s *subject.Subject, run *scenarios.Run) page.Run {
	r := run.Report
	steps := Account(s, run.Result, reduce.Broken(run.Result, run.Result.Plan.Expect))
	return page.Run{Title: fmt.Sprintf("%s, seed %d", s.Title, r.Seed), Shows: s.Scenario.Shows, Replay: r.Replay, Result: run.Result, Stories: r.Stories,
		Account: steps, Again: s.Scenario.Subject().Run}
}

// SavePage writes the report of a recorded run; to nil, nothing.
func SavePage(out *files.Out, s *subject.Subject, run *scenarios.Run) error {
	if out == nil {
		return nil
	}
	return writePage(out, Page(s, run))
}

func writePage(out *files.Out, r page.Run) error {
	return out.Save(func(w io.Writer) error { return page.Write(w, r) })
}

// writePages writes the report of the failed run, and one of the shrunk run that links to it. Both are named after their plans.
func (r *Report) writePages() error {
	s, name := r.From.Subject, fmt.Sprintf("%s-%d", r.From.Name, r.Failed.Report.Seed)
	if r.From.Path != "" {
		name = strings.TrimSuffix(filepath.Base(r.From.Path), ".yaml")
	}
	plan, err := planfile.Encode(r.From.Plan)
	if err != nil { // the hunt has reported that; the run still gets its report
		plan = fmt.Appendf(nil, "%s %x", name, r.Failed.Result.Hash)
	}
	r.Failed.Report.Stories = Stories(s.Scenario, r.Failed.Result)
	var whole bytes.Buffer
	if err := page.Write(&whole, Page(s, r.Failed)); err != nil {
		return err
	}
	if name, err = storeReport(r.Asked.HTML, name, plan, whole.Bytes()); err != nil {
		return err
	}
	if r.HTML = filepath.Join(r.Asked.HTML, name+".html"); r.File == "" {
		return nil
	}
	small := r.Page(s.Title)
	small.Shows, small.Replay, small.Debug, small.Whole = s.Scenario.Shows, r.Replay, r.Debug, name+".html"
	small.Again = s.Scenario.Subject().Run
	out, err := files.OpenFree(r.Asked.HTML, name+"-small.html", PageKind)
	if err != nil {
		return err
	}
	if err = writePage(out, small); err == nil {
		r.HTML = out.Path
	}
	return err
}

// Summarize adds the summaries of a run's violations to its report. If there is a violation, or needed is set,
// it returns the run with its records, and repeats a run that has none.
func Summarize(s *scenarios.Scenario, run *scenarios.Run, needed bool) (*scenarios.Run, error) {
	if _, broken := run.Report.Violated(); !broken && !needed {
		return run, nil
	}
	recorded := run
	if len(run.Result.Trace.Records()) == 0 {
		var err error
		if recorded, err = s.Run(run.Plan, scenarios.Options{Records: true}); err != nil {
			return nil, err
		}
	}
	if _, again := recorded.Report.Violated(); again { // else it is about the repetition itself
		run.Report.Stories = Stories(s, recorded.Result)
		recorded.Report.Stories = run.Report.Stories
	}
	return recorded, nil
}

// Stories are those of a run with its records. That of its headline is an outline, for which the plan runs again.
func Stories(s *scenarios.Scenario, r *run.Result) []*story.Story {
	f := r.Headline()
	if f == nil {
		return r.Stories()
	}
	if told := outline.Of(s.Subject(), r, f.Property, outline.Options{}); told != nil {
		return outline.First(told, r.Stories())
	}
	return r.Stories()
}

// NoteModified warns if a run with an unexpected violation modifies a message after sending it.
func NoteModified(s *subject.Subject, failed *scenarios.Run) {
	if p, broken := failed.Report.Violated(); !broken || !p.Undeclared() {
		return
	}
	again := func(o run.Options) (*run.Result, error) { return s.Scenario.Subject().Run(failed.Plan, o) }
	if text := run.ModifiedMessage(failed.Result, again); text != "" {
		s.Env.Notef("%s", text)
	}
}
