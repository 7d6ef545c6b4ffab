package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/files"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/cause"
	"distsim/scenarios"
)

// readKnown reads the file of --known.
func (f *huntFlags) readKnown() (err error) {
	if f.knownFile == "" {
		return nil
	}
	known, err := cause.Read(f.knownFile)
	if errors.As(err, new(*fs.PathError)) {
		err = files.Cannot("read", f.knownFile, err)
	}
	if err != nil {
		return in("--known", err)
	}
	for _, e := range known {
		f.known = append(f.known, cause.Tally{Entry: e})
	}
	return nil
}

// tryKnown gives a hunt its known causes, and runs their plans.
func (f *huntFlags) tryKnown(ctx context.Context, s *subject.Subject, h *scenarios.Hunt) error {
	for i := range f.known {
		k := &f.known[i]
		h.Known = append(h.Known, k.Name)
		if k.Plan == "" {
			continue
		}
		var err error
		if k.State, err = stateOf(ctx, k.Entry, s); err != nil {
			return fmt.Errorf("--known: the plan of %s:%d: %w", f.knownFile, k.Line, err)
		}
	}
	return nil
}

// stateOf runs the plan of a known cause.
func stateOf(ctx context.Context, e cause.Entry, hunted *subject.Subject) (cause.PlanState, error) {
	p, err := hunted.OpenPlan(ctx, e.Plan)
	if err != nil {
		return cause.NotRun, err
	}
	if p.Plan.Scenario != hunted.Scenario.Name {
		return cause.NotRun, fmt.Errorf("%s belongs to %s, but this hunt is of %s; give each its own file", e.Plan, p.Plan.Scenario, hunted.Scenario.Name)
	}
	r, err := p.Run(scenarios.Options{})
	if err != nil {
		return cause.NotRun, err
	}
	symptoms, err := p.Scenario.Symptoms(r)
	if err != nil || len(symptoms) == 0 && r.Report.Exit() == exitInconclusive {
		return cause.NotRun, err
	}
	return cause.StateOf(e.Name, p.Plan, mapped(symptoms, func(s scenarios.Symptom) string { return s.Cause })), nil
}

// tallyKnown joins the counts of a report with the entries of the file.
func (f *huntFlags) tallyKnown(rep *scenarios.HuntReport) {
	for i := range rep.Known {
		counted, k := &rep.Known[i], &f.known[i]
		k.Count, k.Seeds = counted.Count, counted.Seeds
		counted.Reason, counted.Gone = k.Reason, k.Gone(rep.Ran)
	}
}

func hasKnownFailures(rep *scenarios.HuntReport) bool {
	return slices.ContainsFunc(rep.Known, func(k scenarios.KnownCause) bool { return k.Count > 0 })
}

// alsoOf are the names of the further causes in the runs of a cause.
func alsoOf(rep *scenarios.HuntReport, c scenarios.Cause) (names []string) {
	for i := range rep.Failures {
		if _, found := slices.BinarySearch(c.Seeds, rep.Failures[i].Seed); !found {
			continue
		}
		for _, s := range rep.Failures[i].Also {
			if !slices.Contains(names, s.Cause) {
				names = append(names, s.Cause)
			}
		}
	}
	return names
}

// howToAccept are the lines that add the causes of a hunt that goes on, or has a file of known causes, to that file.
func howToAccept(rep *scenarios.HuntReport, f *huntFlags) []string {
	var entries cause.Known
	for _, c := range rep.Causes {
		for _, name := range append([]string{c.Name}, alsoOf(rep, c)...) {
			if cause.Unknowable(name) == "" && entries.Index(name) < 0 {
				entries = append(entries, cause.Entry{Name: name})
			}
		}
	}
	if len(entries) == 0 || !f.keep && f.knownFile == "" {
		return nil
	}
	file := "a file for --known"
	if f.knownFile != "" {
		file = printable(f.knownFile)
	}
	out := []string{"", "To accept a cause until it is fixed, add it to " + file + ", with a reason:"}
	for line := range strings.Lines(cause.Template(entries, len(f.known) == 0)) {
		out = append(out, "  "+printable(strings.TrimSuffix(line, "\n")))
	}
	return out
}
