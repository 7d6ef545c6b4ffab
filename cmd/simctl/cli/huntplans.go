package cli

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/cause"
	"distsim/internal/text/english"
)

// useDefaultPlans chooses the folder of the saved plans of a project or a go test, unless --plans names one.
func (f *huntFlags) useDefaultPlans(s *subject.Subject) error {
	if f.planDir != "" {
		return nil
	}
	dir, orphan := s.PlanFolder()
	f.skipsPlans = f.oneSeed || f.noFaults // as in go test, a user who chooses one run wants only that
	if orphan != nil && !f.skipsPlans {
		return orphan
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return nil
	}
	f.planDir = dir
	return f.readKnown()
}

// tryPlans runs the saved plans and those of the known causes, and gives the hunt what they have shown.
func (a *app) tryPlans(ctx context.Context, plans *failure.Finds, f *huntFlags) (err error) {
	settings := hunt.Settings{Known: f.known, KnownPlans: true, From: 1} // of no seed
	if f.noFaults {
		return nil
	}
	if f.planDir != "" && !f.skipsPlans {
		if settings.Plans, err = hunt.PlansIn(f.planDir); err != nil {
			return in("--plans", files.Cannot("read", f.planDir, err))
		}
		for _, file := range settings.Plans {
			files.MarkInput(file)
		}
		if err := hunt.Misnamed(f.planDir, slices.Concat(settings.Plans, f.known.Plans())); err != nil {
			return err
		}
	}
	if len(settings.Plans) > 0 {
		a.env.Notef("running %s of %s", english.Amount(len(settings.Plans), "saved plan"), f.planDir)
	}
	session := hunt.Begin(settings)
	try := func(job hunt.Job) {
		err = plans.TryPlan(ctx, session, job)
		if err != nil && job.Kind == hunt.KnownPlan {
			k := f.known[slices.IndexFunc(f.known, func(k cause.Tally) bool { return k.Plan == job.File })]
			err = fmt.Errorf("--known: the plan of %s:%d: %w", f.knownFile, k.Line, err)
		}
	}
	session.Drive(hunt.Frontend{Plan: try, Aborted: func() bool { return err != nil }})
	if err != nil {
		return err
	}
	h := plans.Hunt
	for i, p := range session.Tried {
		switch {
		case !p.Fails():
		case f.counts == nil || f.counts(p.Property):
			h.Keep = f.keep // a Maelstrom test sets it only for the properties that do not count
		default:
			session.Tried[i] = hunt.SavedPlan{File: p.File, Result: hunt.PlanPassed}
		}
	}
	h.Simctl.Plans, h.Simctl.Known = session.Tried, session.Known
	h.Known = mapped(f.known, func(k cause.Tally) string { return k.Name })
	return nil
}

// plansThat are some of the saved plans of a report.
func plansThat(rep *engine.HuntReport, are func(hunt.SavedPlan) bool) []hunt.SavedPlan {
	return slices.DeleteFunc(slices.Clone(rep.Sweep().Plans), func(p hunt.SavedPlan) bool { return !are(p) })
}

func failedPlans(rep *engine.HuntReport) []hunt.SavedPlan {
	return plansThat(rep, hunt.SavedPlan.Fails)
}

// savedPlanRows are the lines of a summary on the saved plans.
func savedPlanRows(rep *engine.HuntReport) (rows hunt.Rows) {
	var counts []string
	for _, kind := range [][2]string{{hunt.PlanPassed, "passed"}, {hunt.PlanFailed, "failed"}, {hunt.PlanKnown, "with a known cause"}, {hunt.PlanInconclusive, "undecided"}} {
		if n := len(plansThat(rep, func(p hunt.SavedPlan) bool { return p.Result == kind[0] })); n > 0 {
			counts = append(counts, fmt.Sprint(n, " ", kind[1]))
		}
	}
	if counts == nil {
		return nil
	}
	rows.Add("saved plans", strings.Join(counts, ", "))
	for _, p := range plansThat(rep, func(p hunt.SavedPlan) bool { return p.Lacking != "" }) {
		rows.Add("not tested", fmt.Sprintf("by %s: %s", printable(p.File), printable(p.Lacking)))
	}
	return rows
}

// planFindings has a line for each saved plan that does not pass.
func planFindings(rep *engine.HuntReport) []string {
	return mapped(slices.Concat(failedPlans(rep), plansThat(rep, hunt.SavedPlan.Undecided)), func(p hunt.SavedPlan) string {
		return fmt.Sprintf("%s: %s (%s)", printable(p.File), oneLine(p.Detail), printable(p.Property))
	})
}
