package failure

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"golang.org/x/sync/errgroup"

	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// maxCauses bounds the work of --shrink and --html when every failure reads differently.
const maxCauses = 20

// SmallestOf is the failure of a cause with the fewest faults.
func SmallestOf(rep *engine.HuntReport, c engine.Cause) *engine.Failure {
	i := slices.IndexFunc(rep.Failures, func(x engine.Failure) bool { return x.Seed == c.Smallest }) // they need not be in order
	return &rep.Failures[i]
}

// representatives are the runs that --shrink and --html work on: the smallest failure of each cause,
// and the listed runs with declared violations. A long hunt finds one bug thousands of times, and
// shrinking a run costs as much as hundreds of seeds.
func representatives(rep *engine.HuntReport) []*engine.Failure {
	var runs []*engine.Failure
	for _, c := range rep.Causes[:min(len(rep.Causes), maxCauses)] {
		runs = append(runs, SmallestOf(rep, c))
	}
	runs = append(runs, FurtherCauses(rep)...)
	for i := range rep.Seen {
		runs = append(runs, &rep.Seen[i])
	}
	return runs
}

// Selection says which failures are among the representatives; "" if all are.
func Selection(rep *engine.HuntReport) string {
	switch {
	case len(rep.Causes) > maxCauses:
		return fmt.Sprintf("the smallest run of each of the first %d causes (%d of %d failures)", maxCauses, maxCauses, len(rep.Failures))
	case len(rep.Causes) < len(rep.Failures):
		return fmt.Sprintf("the smallest run of each cause (%d of %d failures)", len(rep.Causes), len(rep.Failures))
	}
	return ""
}

// Selected are the representatives that there is work on: without reports, only those with a plan to shrink.
func (f *Finds) Selected(rep *engine.HuntReport) []*engine.Failure {
	return slices.DeleteFunc(representatives(rep), func(x *engine.Failure) bool { return f.HTML == "" && x.Artifact == "" })
}

// ProcessAll processes the selected runs of a hunt, several at a time, and lists their reports and those of the failed
// saved plans. Interrupted, it lists those that it has. One worker at a time calls progress.
func (f *Finds) ProcessAll(ctx context.Context, rep *engine.HuntReport, shrink bool, workers int, progress func(done uint64)) ([]Entry, error) {
	all := f.Selected(rep)
	entries, done := make([]Entry, len(all)), uint64(0)
	var g errgroup.Group
	g.SetLimit(workers)
	for i, x := range all {
		g.Go(func() (err error) {
			if ctx.Err() != nil {
				return nil
			}
			o := Options{Shrink: shrink, Cause: f.causeToKeep(rep, x), Search: reduce.Options{Width: workers / len(all)}}
			entries[i], err = f.entry(ctx, x, o)
			f.mu.Lock()
			defer f.mu.Unlock()
			done++
			progress(done)
			return err
		})
	}
	err := g.Wait()
	if f.HTML == "" {
		return nil, err
	}
	for i, x := range all {
		linkCells(rep.Coverage.Matrix, x, entries[i].File)
	}
	var ofPlans []Entry
	for _, p := range f.Hunt.Simctl.Plans {
		if p.Fails() && ctx.Err() == nil {
			e, unwritten := f.savedEntry(ctx, p)
			ofPlans, err = append(ofPlans, e), cmp.Or(err, unwritten)
		}
	}
	return slices.DeleteFunc(append(ofPlans, entries...), func(e Entry) bool { return e.File == "" }), err
}

// savedEntry is entry for a saved plan that has failed.
func (f *Finds) savedEntry(ctx context.Context, saved hunt.SavedPlan) (Entry, error) {
	p, err := f.Subject.ReadSavedPlan(saved.File)
	if err != nil {
		return Entry{}, err
	}
	x := &engine.Failure{Seed: p.Plan.Seed, Property: saved.Property, Detail: saved.Detail, Artifact: saved.File, Plan: p.Plan, Report: &engine.Report{}}
	e, err := f.entry(ctx, x, Options{})
	e.Title = "the saved plan " + saved.File
	return e, err
}

// causeToKeep is that of a failure, if it could shrink to another cause of the hunt.
func (f *Finds) causeToKeep(rep *engine.HuntReport, x *engine.Failure) string {
	if len(rep.Causes)+len(FurtherCauses(rep))+len(rep.Known) > 1 && !f.Hunt.OtherBuild {
		return x.Names().Narrow
	}
	return ""
}

// Shrink saves the shrunk plan of one failure, and writes no report.
func (f *Finds) Shrink(ctx context.Context, rep *engine.HuntReport, x *engine.Failure, search reduce.Options) error {
	plain := &Finds{Subject: f.Subject, Hunt: f.Hunt, Dir: f.Dir}
	_, err := plain.entry(ctx, x, Options{Shrink: true, Cause: f.causeToKeep(rep, x), Search: search})
	return err
}

// entry runs a find again and processes it. It returns its line of the index, if it has a report.
func (f *Finds) entry(ctx context.Context, x *engine.Failure, o Options) (e Entry, err error) {
	if x.Report == nil { // from before the hunt was resumed
		if err := f.Hunt.Again(x); err != nil {
			return e, err
		}
	}
	failed, err := f.Subject.Scenario.Run(x.Plan, scenarios.Options{Records: f.HTML != ""})
	if err != nil {
		return e, err
	}
	r, err := f.Process(ctx, x, failed, o)
	if r.HTML != "" {
		e = Entry{File: filepath.Base(r.HTML), Title: Page(f.Subject, failed).Title, Headline: x.Property, Detail: x.Detail}
	}
	if len(failed.Report.Stories) > 0 {
		e.Headline = failed.Report.Stories[0].Headline
	}
	return e, err
}
