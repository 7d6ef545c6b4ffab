package cli

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/hunt/engine"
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
	case f.twice:
		return fmt.Errorf("--check-determinism: %s is many runs; %s", s.Name, one)
	case uint64(f.seed) > math.MaxUint64-(s.Vary.Seeds-1):
		return fmt.Errorf("--seed %d: %s needs %d consecutive seeds, and the largest seed is %d", uint64(f.seed), s.Name, s.Vary.Seeds, uint64(math.MaxUint64))
	}
	return nil
}

func (a *app) showExperiment(r *engine.VaryReport) {
	a.out.printf("\nMeasured: %s\n", printable(strings.Join(r.Measures, ", ")))
	t := a.sheet(heading(r)...)
	columns := len(columnsOf(&r.Rows[0].Spread)) // of the first measure
	for _, row := range r.Rows {
		t.row(cells(row, columns, r.Tails)...)
	}
	a.out.printf("%s\n", t)
	if len(r.Measures) > 1 {
		a.out.printf("%s:\n", r.Measure)
	}
	a.plot(r)
	if r.Threshold != nil {
		a.out.printf("\n%s\n", thresholdWords(r))
	}
	if note := passNote(r); note != "" {
		a.paragraph(note)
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

// heading names the columns of an experiment. The first measure has all its ranks, the
// others their p50; a ratio is one figure.
func heading(r *engine.VaryReport) []any {
	first := r.Rows[0]
	out := []any{r.Param, "runs", "never"}
	_, ranked := first.Ranks()
	switch {
	case !ranked:
		out = append(out, first.Name)
	case len(first.Others) == 0:
		out = append(out, "p50", "p99", "max")
	default:
		out = append(out, first.Name+" p50", "p99", "max")
	}
	for _, m := range first.Others {
		name := m.Name
		_, ranked := m.Ranks()
		if ranked {
			name += " p50"
		}
		out = append(out, name)
		if ranked && r.Tails {
			out = append(out, "p99")
		}
	}
	for _, v := range first.Beside {
		out = append(out, v.Name)
	}
	return append(out, "verdict")
}

// cells are a row of an experiment, under a heading with so many columns for the first
// measure.
func cells(row engine.VaryRow, columns int, tails bool) []any {
	out := []any{row.Value, row.Runs, row.Never}
	for _, text := range columnsOf(&row.Spread)[:columns] {
		out = append(out, text)
	}
	for i := range row.Others {
		ranks := columnsOf(&row.Others[i])
		out = append(out, ranks[0])
		if _, ranked := row.Others[i].Ranks(); ranked && tails {
			out = append(out, ranks[1])
		}
	}
	for _, v := range row.Beside {
		out = append(out, v.Text)
	}
	return append(out, rowVerdict(row.Hunt))
}

// rowVerdict is the verdict on the runs of one row, with the reason if it is unexpected.
func rowVerdict(rep *engine.HuntReport) string {
	v := huntVerdict(rep, rep.Internals().Sweep().Verdict())
	if v.exit == exitOK || rep.Interrupted {
		return v.word()
	}
	return v.word() + ", " + printable(v.reason)
}

// experimentVerdict is the verdict on all rows together.
func experimentVerdict(r *engine.VaryReport) verdict {
	var worst verdict
	for _, row := range r.Rows {
		if v := huntVerdict(row.Hunt, row.Hunt.Internals().Sweep().Verdict()); v.exit > worst.exit || worst.exit == exitOK && v.expected {
			worst = v
		}
	}
	worst.reason = fmt.Sprintf("seeds %d-%d for each value of %s", r.From, r.To, r.Param)
	return worst
}
