package cli

import (
	"context"
	"fmt"
	"strings"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
	"distsim/scenarios"
)

// cases goes through a scenario's Cases and prints its table.
func (a *app) cases(ctx context.Context, s *scenarios.Scenario, f *runFlags) error {
	switch {
	case f.twice:
		return fmt.Errorf("--check-determinism: %s is many runs; select a single case with --plan FILE", s.Name)
	case f.list:
		return fmt.Errorf("--list-operations: %s is many runs; select a single case with --plan FILE", s.Name)
	}
	out, err := a.openSide("--out", "raft-57.yaml", f.out, files.Plan, f.json, false)
	if err != nil {
		return err
	}
	bar := a.progress("run "+s.Name, "case", 0)
	a.signals.graceful.Store(true)
	r, err := s.Explore(ctx, f.set, uint64(f.seed), defaultWorkers(), bar.update)
	bar.stop()
	if err != nil {
		return subject.SetError(f.set, err)
	}
	if len(r.Families) == 0 {
		return fmt.Errorf("--set: %s has no configuration with these parameters; run it without --set to see all", s.Name)
	}
	if err := a.saveCase(s, r, out); err != nil {
		return in("--out", err)
	}
	return a.conclude(fmt.Sprintf("%s, seed %d", r.Scenario, r.Seed), casesVerdict(r), f.json, r, func() { a.showCases(r) })
}

// saveCase writes the plan of a case in which a property was broken, and says of which.
func (a *app) saveCase(s *scenarios.Scenario, r *engine.CasesReport, out *files.Out) error {
	if out == nil {
		return nil
	}
	p := r.FirstBroken()
	if p == nil {
		fmt.Fprintf(a.err, "simctl: --out: no case violates a property, so no plan was written\n")
		return nil
	}
	run, err := s.Run(p.Plan, scenarios.Options{})
	if err != nil {
		return err
	}
	fmt.Fprintf(a.err, "simctl: --out: the plan is for the case %s, which violates %s\n", printable(p.First), p.Property)
	return saveRun(out, run)
}

func (a *app) showCases(r *engine.CasesReport) {
	a.showBroken(r)
	var head []any
	for _, p := range r.Families[0].Params {
		head = append(head, p.Name)
	}
	t := a.sheet(append(head, "crashes", "lost messages", "cases", "pass", "safety failures", "liveness failures", "expected", "verdict")...)
	for i := range r.Families {
		t.row(familyCells(&r.Families[i])...)
	}
	a.out.printf("\n%s", t)
}

// casesVerdict is the verdict on an exhaustive search.
func casesVerdict(r *engine.CasesReport) verdict {
	var all, failing uint64
	for i := range r.Families {
		f := &r.Families[i]
		all, failing = all+uint64(f.Cases), failing+uint64(f.Violated+f.Stalled)
	}
	cases := english.Amount(all, "case") + " of " + english.Amount(len(r.Families), "configuration")
	if failing == 0 {
		return verdict{exit: r.Exit(), missing: true, reason: "no violations in " + cases}
	}
	return verdict{exit: r.Exit(), expected: true, reason: "violations in " + english.Thousands(failing) + " of " + cases}
}

func familyCells(f *engine.FamilyCases) []any {
	var out []any
	for _, p := range f.Params {
		out = append(out, p.Text)
	}
	cases := fmt.Sprint(f.Cases)
	if !f.Complete {
		cases = "the first " + cases
	}
	v := verdict{expected: f.Violated+f.Stalled > 0, missing: f.Violated+f.Stalled == 0}
	switch {
	case !f.Complete && f.Violated+f.Stalled == 0:
		v.exit = exitInconclusive
	case !f.AsDeclared:
		v.exit = exitUnexpected
	}
	expected := strings.Replace(expectation(f.Declared), "on some seeds", "in some cases", 1)
	return append(out, atMost(f.Crashes), atMost(f.Losses), cases, f.Holds, f.Violated, f.Stalled, expected, v.word())
}

func atMost(n int) string {
	if n == 0 {
		return "none"
	}
	return fmt.Sprintf("≤ %d", n)
}

// showBroken tells of each property that was broken, and how first.
func (a *app) showBroken(r *engine.CasesReport) {
	for i := range r.Families {
		f := &r.Families[i]
		for _, p := range f.Properties {
			a.out.printf("\n%s: %s is violated in %s\n  %s\n  smallest case: %s\n", f.Name(), p.Property, english.Amount(p.Cases, "case"), p.Detail, p.First)
		}
	}
}
