package simtest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"distsim/faults"
	"distsim/internal/explain/outline"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/text/escape"
)

// files are what a failed run has left on disk.
type files struct {
	plan, report  string // "": not written
	replay, debug string // the commands
	simctl, bare  string // likewise replay it with simctl, and without the file
	browser       string // the command that opens the plan with moves
	fixed         string // the command that checks a fix, if the plan is shrunk
	history       string // the command for Porcupine's visualization, if linearizability is violated
	problem       string // lines that say why a file is missing
}

// unsaved prints a plan that could not be written, so that it is not lost.
func unsaved(plan faults.Plan, err error) files {
	problem := fmt.Sprintf("cannot save the plan: %v\n", err)
	if data, err := planfile.Encode(plan); err == nil {
		problem += "To replay the run, copy this plan to a file and set SIM_PLAN to its path:\n" + string(data)
	}
	return files{problem: problem}
}

// filesOf writes the HTML report of a failed run beside its plan.
func (r *runner) filesOf(o *Outcome, plan string) files {
	o.file = plan
	report := page.Run{Title: fmt.Sprintf("%s, seed %d", r.site.test, o.Plan.Seed), Result: o.record, Stories: o.stories,
		Debug: r.site.debug(plan, o.Result, o.step()), Again: o.again, Account: o.account}
	if told, _ := o.outlined(); told != nil {
		o.outline = told // for the message, and for a second version of the page
		report.Stories = outline.First(told, o.stories)
	}
	if s := o.small; s != nil && !s.shrunk { // the run itself is explained
		explained := (&analysis.Failure{Small: s.run, Why: s.why}).Page("")
		report.Why, report.Stories, report.Account = explained.Why, explained.Stories, explained.Account
	}
	return r.withReport(plan, report)
}

// A repeater is page.Run.Again for the reports of one run.
type repeater func(faults.Plan, run.Options) (*run.Result, error)

// repeater runs only once. A t.Fatal in that run does not keep the failure from being reported.
func (r *runner) repeater(t testing.TB) repeater {
	var once sync.Once
	var result *run.Result
	err := errors.New("the test ended the run")
	return func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		once.Do(func() {
			apart(func() { result, err = r.candidate(t, plan, opt) })
		})
		return result, err
	}
}

// withReport writes an HTML report beside a plan, if the run was recorded.
func (r *runner) withReport(plan string, report page.Run) files {
	f := files{plan: plan, replay: r.site.replay(filepath.ToSlash(plan)), debug: report.Debug}
	f.simctl = r.site.simctl() + " replay " + r.site.fromRoot(plan)
	f.browser = r.site.simctl() + " serve " + r.site.fromRoot(plan)
	if report.Result == nil {
		return f
	}
	if report.Result.Drawing.Violated() {
		f.history = r.site.visualize(plan)
	}
	report.Shows, report.Replay = r.site.pkg, f.replay
	if !report.Result.Cost().Costly {
		report.Why += r.totals()
	}
	var text bytes.Buffer
	err := page.Write(&text, report)
	if err == nil {
		err = writePage(pageFile(plan), text.Bytes())
	}
	if err != nil {
		f.problem = fmt.Sprintf("cannot write the HTML report: %v\n", err)
		return f
	}
	f.report = pageFile(plan)
	return f
}

// writePage replaces only an earlier report. It leaves no part of one behind, which would keep a full disk from taking a plan.
func writePage(file string, text []byte) error {
	if info, err := os.Stat(file); err == nil && info.Size() > 0 && !isPage(file) {
		return fmt.Errorf("%s exists, and is not %s; move it away", file, page.Kind)
	}
	err := os.WriteFile(file, text, 0o644)
	if errors.Is(err, syscall.ENOSPC) {
		os.Remove(file)
	}
	return err
}

// removePage removes a file if it is a report, and reports whether it has.
func removePage(file string) bool { return isPage(file) && os.Remove(file) == nil }

func isPage(file string) bool {
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	start, _ := io.ReadAll(io.LimitReader(f, 1<<10))
	return page.Is(start)
}

// pageFile is where the HTML report of a plan's run is.
func pageFile(plan string) string { return strings.TrimSuffix(plan, path.Ext(plan)) + ".html" }

// labelled is a line of a footer; "" without a value.
func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return fmt.Sprintf("%-9s %s\n", label+":", escape.Command(value))
}

// commands end a report: what to do next.
func (f files) commands() string {
	return f.problem + labelled("replay", f.replay) + labelled("replay", f.simctl) + labelled("replay", f.bare) + labelled("browser", f.browser) + labelled("fixed", f.fixed)
}

// details are the further ways to look at the run.
func (f files) details() string {
	return labelled("report", f.report) + labelled("debug", f.debug) + labelled("history", f.history)
}

// footer ends the message of a failed run, whose files and notes are given. Without go test -v, that of an explained
// run has only what is needed to go on.
func (o *Outcome) footer(own files, notes string) string {
	drawn, _ := o.Plan.Param(inputParam)
	input, s := labelled("input", escape.Line(drawn)), o.small
	if s == nil {
		return indented("  ", notes) + "\n" + input + own.details() + own.commands()
	}
	shown, about := own, notes
	if s.shrunk {
		shown, about = s.files, fitted(o.outsideModel()+notes, textWidth)+own.problem
		if o.numbered || shown.bare == "" {
			shown.bare = own.bare
		}
	}
	details := input + labelled("params", escape.Line(s.params))
	switch {
	case testing.Verbose() && s.shrunk:
		about, details = "", "\n"+details+o.original(own, notes)+shown.details()
	case testing.Verbose():
		details = "\n" + details + shown.details()
	case shown.report != "":
		shown.browser += "   # or open " + filepath.Base(shown.report)
	}
	return about + s.unfinished + details + shown.commands() + labelled("continue", s.resume)
}

// original is the lines about the failed run, after a shrunk counterexample.
func (o *Outcome) original(own files, notes string) string {
	where := own.replay
	if o.small.files.plan != "" {
		where = filepath.Base(own.plan)
		if own.report != "" {
			where += " and " + filepath.Base(own.report)
		}
		where += " in the same directory"
	}
	about := fmt.Sprintf("%s, seed %d\n", o.Findings[0].head(), o.Plan.Seed) + o.facts() + notes + own.problem
	return labelled("original", where) + indented("          ", about)
}
