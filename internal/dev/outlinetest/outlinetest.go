// Package outlinetest has the laws that an outline must obey, whatever its subject: handlers, Go guests, native programs,
// Compose projects or Maelstrom programs. Each law checks the outline against the trace or by its own reruns.
package outlinetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/explain/outline"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// A Told is a failed run with its records, and the outline of its headline.
type Told struct {
	Subject reduce.Subject
	Run     *run.Result
	Outline *story.Story
}

// Laws checks all of them, with up to one rerun for each fault of the outline, and one more.
func (t Told) Laws() error { return errors.Join(t.WellFormed(), t.Sufficient(), t.Necessary()) }

// KindOf is equal for two findings of the same failure. The finding may be nil.
func KindOf(f *run.Finding) string {
	if f == nil {
		return "no failure"
	}
	return fmt.Sprint(f.Property, " ", f.Verdict, " ", f.Evidence.Kind(f.Property, f.Detail))
}

// Has reports whether the first violation of a property in a run is of the kind of a finding.
func Has(r *run.Result, like *run.Finding) bool {
	i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == like.Property && f.Verdict.Broken() })
	return i >= 0 && KindOf(&r.Findings[i]) == KindOf(like)
}

var unrounded = lazyregexp.New(`\b\d+\.\d{5,}ms\b|\b\d+\.\d{7,}s\b`)

// WellFormed requires at most 15 rows of which the last is the violation, the others in the order of the trace and not before
// the times of their records. No line may be wider than outline.Width, and the times of faults must be rounded.
func (t Told) WellFormed() error {
	const mostRows = 15
	f, steps := t.Run.Headline(), t.Outline.Steps
	text := outline.Text(t.Outline, f, 0)
	if t.Outline.Property != f.Property || len(steps) > mostRows || !steps[len(steps)-1].Impossible {
		return fmt.Errorf("want at most %d rows that end with the violation of %s:\n%s", mostRows, f.Property, text)
	}
	var previous uint64
	for _, s := range steps[:len(steps)-1] {
		if r := t.Run.Trace.At(s.Record); r == nil || s.Record <= previous || s.AtNS < int64(r.At) || s.Impossible {
			return fmt.Errorf("the row %q is out of place:\n%s", s.Text, text)
		}
		if s.Fault && unrounded.MatchString(s.Text+" "+s.Note) {
			return fmt.Errorf("the row %q has a time that is not rounded:\n%s", s.Text, text)
		}
		previous = s.Record
	}
	for line := range strings.SplitSeq(text, "\n") {
		if utf8.RuneCountInString(line) > outline.Width {
			return fmt.Errorf("this line is wider than %d columns: %s", outline.Width, line)
		}
	}
	return nil
}

// Sufficient requires the faults of the outline to be enough, unless it says that this was not tested.
func (t Told) Sufficient() error {
	tested := t.Outline.Tested
	if tested == "" {
		return errors.New("the outline does not say what was tested")
	}
	if len(t.Run.Plan.Overrides) > 0 || strings.HasPrefix(tested, "Not tested") || strings.Contains(tested, "the last of each kind") || strings.Contains(tested, "earlier fault") {
		return nil
	}
	p := t.named()
	fails, err := t.fails(p)
	if err == nil && !fails {
		return fmt.Errorf("%q, but %v is not enough", tested, p.Faults)
	}
	return err
}

// Necessary requires that none of them can go, unless it says that this was not tested.
func (t Told) Necessary() error {
	if len(t.Run.Plan.Overrides) > 0 || strings.Contains(t.Outline.Tested, "Not tested") {
		return nil
	}
	all := t.named()
	for i := range all.Faults {
		p := all.Clone()
		p.Faults = slices.Delete(p.Faults, i, i+1)
		fails, err := t.fails(p)
		if err != nil {
			return err
		}
		if fails {
			return fmt.Errorf("%q, but %v is not needed", t.Outline.Tested, all.Faults[i])
		}
	}
	return nil
}

func (t Told) fails(p faults.Plan) (bool, error) {
	r, err := t.Subject.Run(p, run.Options{Records: true})
	return err == nil && Has(r, t.Run.Headline()), err
}

// named is the plan of the run with only the faults that its outline marks. It finds them by their texts and times.
func (t Told) named() faults.Plan {
	r := t.Run
	p, taken := r.Plan.Clone(), map[int]bool{}
	for _, step := range t.Outline.Steps {
		record, best := r.Trace.At(step.Record), -1
		if i := slices.IndexFunc(r.Trace.Struck, func(f sim.Struck) bool { return f.Send == step.Record }); i >= 0 {
			record = r.Trace.At(r.Trace.Struck[i].Fault) // a fault on a connection is told at its packet
		}
		for i, e := range p.Faults {
			fits := step.Fault && !taken[i] && strings.HasPrefix(record.Text, e.Fault.String()) && e.At <= record.At
			if fits && (best < 0 || e.At > p.Faults[best].At) {
				best = i
			}
		}
		taken[best] = true
	}
	p.Faults, p.Expect = []faults.Entry{}, nil
	for i, e := range r.Plan.Faults {
		if taken[i] {
			p.Faults = append(p.Faults, e)
		}
	}
	if p.Workload != nil && r.Headline().Verdict == checker.Violated { // no fault may be needed only to prolong the run
		p.MinChaos = max(p.MinChaos, time.Duration(min(r.Headline().At, lastEnd(r.Plan))-p.Start))
	}
	return p
}

// lastEnd is when the last fault of a plan ends.
func lastEnd(p faults.Plan) (end sim.Time) {
	for _, e := range p.Faults {
		end = max(end, e.At+sim.Time(e.For))
	}
	return end
}
