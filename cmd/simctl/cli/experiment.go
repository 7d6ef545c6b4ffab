package cli

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/hunt/experiment"
	"distsim/scenarios"
)

// experiment runs a scenario's Vary and prints its table and plot.
func (a *app) experiment(ctx context.Context, s *scenarios.Scenario, f *runFlags) error {
	if err := experimentFlags(s, f); err != nil {
		return err
	}
	v := s.Vary
	bar := a.progress("run "+s.Name, "seed", v.Seeds*uint64(len(v.Values)))
	a.signals.graceful.Store(true)
	r, err := s.Experiment(ctx, f.set, uint64(f.seed), defaultWorkers(), bar.update)
	bar.stop()
	if err != nil {
		return subject.SetError(f.set, err)
	}
	return a.conclude(r.Scenario, experimentVerdict(r), f.json, r, func() { a.showExperiment(r) })
}

// experimentFlags refuses what makes no sense for many runs.
func experimentFlags(s *scenarios.Scenario, f *runFlags) error {
	one := fmt.Sprintf("--set %s=VALUE selects a single run", s.Vary.Param)
	switch {
	case f.out != "":
		return fmt.Errorf("--out: %s is many runs, but a plan describes one; %s", s.Name, one)
	case f.drawnAsked:
		return fmt.Errorf("--shape drawn: %s varies only %s, so its seeds have the default shape; %s", s.Name, s.Vary.Param, one)
	case f.twice:
		return fmt.Errorf("--check-determinism: %s is many runs; %s", s.Name, one)
	case uint64(f.seed) > math.MaxUint64-(s.Vary.Seeds-1):
		return fmt.Errorf("--seed %d: %s needs %d consecutive seeds, and the largest seed is %d", uint64(f.seed), s.Name, s.Vary.Seeds, uint64(math.MaxUint64))
	}
	return nil
}

func (a *app) showExperiment(r *engine.VaryReport) {
	a.showTable(r.Table(rowVerdict))
	if r.Threshold != nil {
		a.out.printf("\n%s\n", thresholdWords(r))
	}
	if note := passNote(r); note != "" {
		a.paragraph(note)
	}
}

// testExperiment runs the experiment of a Go test in the process of that test.
func (a *app) testExperiment(s *subject.Subject, f *runFlags) error {
	if f.out != "" || f.twice || f.pageAsked || f.opsAsked {
		return fmt.Errorf("%s is an experiment of many runs, but --out, --html, --history and --check-determinism are for one; select a value of %s", s.Name, s.Experiment.Param)
	}
	var params []faults.Param
	for _, v := range f.set {
		params = append(params, faults.Param{Name: v.Name, Value: v.Text})
	}
	a.env.Notef("running the test for each value of %s", s.Experiment.Param)
	t, err := s.Experiment.Run(params, uint64(f.seed))
	if err != nil {
		return err
	}
	v := verdict{reason: "for each value of " + t.Param}
	if t.Failed {
		v = verdict{exit: worstExit(t), reason: "for some value of " + t.Param, hint: "go test shows why"}
	}
	return a.conclude(s.Label, v, f.json, t, func() { a.showTable(t) })
}

// worstExit is the exit status for the gravest verdict of a table that has failed. Each row ends with its verdict.
func worstExit(t *experiment.Table) int {
	for _, exit := range gravestFirst {
		word := verdict{exit: exit}.word()
		if slices.ContainsFunc(t.Rows, func(row []string) bool {
			got := row[len(row)-1]
			return strings.HasPrefix(got, word) && got != verdictExpected
		}) {
			return exit
		}
	}
	return exitUnexpected
}

// gravestFirst orders exit statuses as the reasons of one hunt are ordered.
var gravestFirst = []int{exitInterrupted, exitUnexpected, exitBadInput, exitInconclusive, exitOK}

func (a *app) showTable(t *experiment.Table) {
	a.out.printf("\n")
	for line := range strings.Lines(t.String()) {
		a.out.printf("%s\n", printable(strings.TrimSuffix(line, "\n")))
	}
}

// passNote says why the first row whose measure is above 0 passes; "" if it does not.
func passNote(r *engine.VaryReport) string {
	if r.Threshold == nil || r.Threshold.From == nil {
		return ""
	}
	from := *r.Threshold.From
	i := slices.IndexFunc(r.Rows, func(row engine.VaryRow) bool { return row.Value == from })
	if rowVerdict(r.Rows[i].Hunt) != verdictPass {
		return ""
	}
	return fmt.Sprintf("%s=%s still passes: the verdict is about properties, not this measure, and no run violated one.", r.Param, printable(from))
}

// thresholdWords says where the first measure leaves 0.
func thresholdWords(r *engine.VaryReport) string {
	t := r.Threshold
	switch {
	case t.From == nil && t.Zero == nil:
		return fmt.Sprintf("%s: not measured for any value of %s", r.Measure, r.Param)
	case t.From == nil && r.Rows[len(r.Rows)-1].Hunt.Interrupted:
		return fmt.Sprintf("%s: 0 up to %s=%s, and interrupted there", r.Measure, r.Param, *t.Zero)
	case t.From == nil:
		return fmt.Sprintf("%s: 0 for all values, up to %s=%s", r.Measure, r.Param, *t.Zero)
	case t.Zero == nil:
		return fmt.Sprintf("%s: above 0 from the first value, %s=%s", r.Measure, r.Param, *t.From)
	default:
		return fmt.Sprintf("%s: 0 up to %s=%s, above 0 from %s=%s", r.Measure, r.Param, *t.Zero, r.Param, *t.From)
	}
}

// rowVerdict is the verdict on the runs of one row, with the reason if it is unexpected.
func rowVerdict(rep *engine.HuntReport) string {
	v := huntVerdict(rep, rep.Sweep().Verdict())
	if v.exit == exitOK || rep.Interrupted {
		return v.word()
	}
	return v.word() + ", " + printable(v.reason)
}

// experimentVerdict is the verdict on all rows together.
func experimentVerdict(r *engine.VaryReport) verdict {
	var worst verdict
	for _, row := range r.Rows {
		v := huntVerdict(row.Hunt, row.Hunt.Sweep().Verdict())
		if slices.Index(gravestFirst, v.exit) < slices.Index(gravestFirst, worst.exit) || worst.exit == exitOK && v.expected {
			worst = v
		}
	}
	worst.reason = fmt.Sprintf("seeds %d-%d for each value of %s", r.From, r.To, r.Param)
	return worst
}
