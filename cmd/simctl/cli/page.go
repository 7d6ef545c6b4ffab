package cli

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"distsim/internal/delve"
	"distsim/scenarios"
	"distsim/sim/run/page"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
)

// pageFlag is the help of --html for one run.
const pageFlag = "write an HTML report of the run to `FILE`"

// savePage writes the page of a recorded run.
func (a *app) savePage(out *outFile, run *scenarios.Run) error {
	if out == nil {
		return nil
	}
	data, err := a.pageOf(run)
	if err == nil {
		err = out.write(data)
	}
	if err != nil {
		return cannot("write", out.path, err)
	}
	return nil
}

// pageOf is the page of a recorded run.
func (a *app) pageOf(run *scenarios.Run) ([]byte, error) {
	var text bytes.Buffer
	err := page.Write(&text, a.pageRun(run))
	return text.Bytes(), err
}

// pageRun is a recorded run with what its page says about it.
func (a *app) pageRun(run *scenarios.Run) page.Run {
	r, shows := run.Report, ""
	if s, ok := scenarios.Find(a.scenarios, r.Scenario); ok {
		shows = s.Shows
	}
	return page.Run{Title: fmt.Sprintf("%s, seed %d", r.Scenario, r.Seed), Shows: shows, Replay: r.Replay, Result: run.Result, Stories: r.Stories}
}

// openPage is where a page goes, or nil.
func (a *app) openPage(path string, asJSON, given bool) (*outFile, error) {
	return a.openSide("--html", "raft-57.html", path, asJSON, given)
}

// openSide is where a document beside the report goes, or nil.
func (a *app) openSide(flag, example, path string, asJSON, given bool) (*outFile, error) {
	switch {
	case given && path == "":
		return nil, fmt.Errorf("%s: want a file, such as %s", flag, example)
	case path == "":
		return nil, nil
	}
	out, err := a.openOut(path)
	if err != nil {
		return nil, in(flag, err)
	}
	if out.through == a.out && asJSON {
		return nil, fmt.Errorf("--json also writes to %s; name a file, or omit --json", path)
	}
	return out, nil
}

// savePages writes a page for each representative run of a hunt, and an index. Interrupted, it
// lists those that it has.
func (a *app) savePages(ctx context.Context, h *scenarios.Hunt, dir string, rep *scenarios.HuntReport) error {
	runs := representatives(rep)
	bar := a.progress("pages", "run", uint64(len(runs)))
	defer bar.stop()
	entries := []page.Entry{}
	for i := range runs {
		if ctx.Err() != nil {
			break
		}
		entry, err := a.savePageOf(h, dir, runs[i])
		if err != nil {
			return err
		}
		entries = append(entries, entry)
		bar.update(uint64(i + 1))
	}
	title := scenarios.Plural(len(entries), "run")
	if which := selection(rep); which != "" && len(entries) == len(runs) {
		title = which
		if len(rep.Seen) > 0 {
			title += ", and " + scenarios.Plural(len(rep.Seen), "run") + " with expected violations"
		}
	}
	var text bytes.Buffer
	if err := page.Index(&text, h.Scenario.Name+": "+title, entries); err != nil {
		return err
	}
	return a.writeInto(dir, "index.html", text.Bytes())
}

// savePageOf runs a find again with records, and writes its page.
func (a *app) savePageOf(h *scenarios.Hunt, dir string, x *scenarios.Failure) (page.Entry, error) {
	s := h.Scenario
	if x.Report == nil { // from before the hunt was resumed
		if err := h.Again(x); err != nil {
			return page.Entry{}, err
		}
	}
	run, err := s.Run(x.Plan, scenarios.Options{Records: true})
	if err != nil {
		return page.Entry{}, err
	}
	run.Report.Replay = a.replayFound(*x)
	run.Report.Stories = run.Result.Stories()
	data, err := a.pageOf(run)
	if err != nil {
		return page.Entry{}, err
	}
	file := fmt.Sprintf("%s-%d.html", fileName(s.Name), x.Seed)
	entry := page.Entry{File: file, Title: fmt.Sprintf("%s, seed %d", s.Name, x.Seed), Headline: x.Property, Detail: x.Detail}
	if len(run.Report.Stories) > 0 {
		entry.Headline = run.Report.Stories[0].Headline
	}
	if err := a.writeInto(dir, file, data); err != nil || x.Small == nil {
		return entry, err
	}
	entry.File, err = a.saveSmallPage(h, dir, file, x)
	return entry, err
}

// saveSmallPage writes the page of the small run of a find, explained, with a link to that of the whole one.
func (a *app) saveSmallPage(h *scenarios.Hunt, dir, whole string, x *scenarios.Failure) (file string, err error) {
	small, err := a.foundPlan(x.Small.Artifact)
	if err != nil {
		return "", err
	}
	failure, err := triage.Analyze(h.Scenario.Subject(), small, triage.Options{Property: x.Property, Search: reduce.Options{Stop: a.interrupted}, Explain: true,
		Rank: true, RankElsewhere: h.Scenario.RankElsewhere})
	if failure == nil { // a run that cannot be explained still gets its report
		return "", in(x.Small.Artifact, err)
	}
	shown := failure.Page(h.Scenario.Name)
	shown.Shows, shown.Replay, shown.Whole = h.Scenario.Shows, a.command("replay", asPath(x.Small.Artifact)), whole
	if failure.Why != nil {
		shown.Debug = a.debugCommand(h.Scenario, "", x.Small.Artifact, delve.Explained(failure.Small, failure.Why))
	}
	var text bytes.Buffer
	if err := page.Write(&text, shown); err != nil {
		return "", err
	}
	file = strings.TrimSuffix(whole, ".html") + "-small.html"
	return file, a.writeInto(dir, file, text.Bytes())
}

// writeInto replaces a file of a folder that is made when it is needed.
func (a *app) writeInto(dir, name string, data []byte) error {
	path := filepath.Join(dir, name)
	out, err := a.openIn(dir, path)
	if err != nil {
		return err
	}
	if err := out.write(data); err != nil {
		return cannot("write", path, err)
	}
	return nil
}
