package cause

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distsim/faults"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

// A PlanState is what the plan of a known cause has shown.
type PlanState int

// The states of a plan.
const (
	NotRun PlanState = iota // or there is none
	StillFails
	Passes         // and it has recorded a violation of the cause's property
	NeverFailed    // it passes, and has recorded no such violation
	FailsOtherwise // with other causes only
)

// RanPlan notes the causes of the run of the entry's plan.
func (t *Tally) RanPlan(plan faults.Plan, all []Names) {
	t.Shown = nil
	for _, n := range all {
		if n.begins(stem(t.Name)) && Unknowable(n.Narrow) == "" {
			t.Shown = append(t.Shown, n.Narrow)
		}
	}
	recorded := func(p faults.Property) bool {
		return (p.Verdict == "violated" || p.Verdict == "stalled") && strings.HasPrefix(t.Name+": ", p.Name+": ")
	}
	switch {
	case t.Covers(all):
		t.State = StillFails
	case len(all) > 0:
		t.State = FailsOtherwise
	case plan.Expect != nil && slices.ContainsFunc(plan.Expect.Properties, recorded):
		t.State = Passes
	default:
		t.State = NeverFailed
	}
}

// A Tally is what a test or hunt has seen of a known cause.
type Tally struct {
	Entry
	Count     uint64   // of the seeds that fail in this way
	Seeds     []uint64 // the first of them
	State     PlanState
	OtherPlan bool // another plan than the entry's fails in this way

	Shown    []string // the narrower names that its plan gives a name with a chain of waits
	Narrower []string // those other than its own that it has accepted, sorted
}

// Gone reports whether the cause's plan passes, and neither another plan nor the seeds that ran have shown it.
// Either alone may have missed it.
func (t *Tally) Gone(ran uint64) bool {
	return t.State == Passes && !t.OtherPlan && ran > 0 && t.Count == 0
}

// Summary is the lines about the known causes after so many seeds, in the columns of a test's summary.
func Summary(all []Tally, ran uint64) (lines []string) {
	add := func(label, text string) { lines = append(lines, fmt.Sprintf("%-12s%s", label, text)) }
	for i := range all {
		t := &all[i]
		add("known", escape.Line(t.Name))
		add("", "  "+t.seen(ran))
		add("", "  reason: "+escape.Line(t.Reason))
		if len(t.Narrower) > 0 {
			add("", "  this broad name also accepts other bugs; replace it with those of these narrower names that you accept:")
		}
		for _, name := range t.Narrower {
			add("", "    cause: "+escape.Line(name))
		}
	}
	if slices.ContainsFunc(all, func(t Tally) bool { return t.Count > 0 }) {
		add("", "A known cause also hides other bugs with the same symptom, so watch its count.")
	}
	return lines
}

func (t *Tally) seen(ran uint64) string {
	seeds := english.Thousands(ran) + " seeds"
	if ran == 1 {
		seeds = "1 seed"
	}
	plan := escape.Line(filepath.Base(t.Plan))
	text := "not seen in " + seeds
	if ran == 0 {
		text = "no seed was run"
	}
	if t.Count > 0 {
		text = fmt.Sprintf("in %s of %s: %s", english.Thousands(t.Count), seeds, FirstSeeds(t.Seeds, t.Count))
	}
	switch {
	case t.Gone(ran):
		return fmt.Sprintf("probably gone: %s passes now, and it was %s; remove the entry, or it would hide a regression", plan, text)
	case t.State == StillFails:
		return text + "; " + plan + " still fails this way"
	case t.OtherPlan && (t.State == NotRun || t.State == Passes && t.Count == 0):
		return text + "; another plan still fails this way"
	case t.State == Passes && t.Count == 0:
		return text + "; " + plan + " passes now"
	case t.State == Passes:
		return text + "; " + plan + " passes now, so this may be another bug"
	case t.State == NeverFailed:
		return text + "; " + plan + " passes, but has no record of this failure"
	case t.State == FailsOtherwise:
		return text + "; " + plan + " fails in another way"
	}
	return text
}

// NamedSeeds is how many seeds a line names.
const NamedSeeds = 5

// FirstSeeds names the first of so many seeds in total, and counts the rest.
func FirstSeeds(seeds []uint64, total uint64) string {
	var named []string
	for _, seed := range seeds[:min(NamedSeeds, len(seeds))] {
		named = append(named, strconv.FormatUint(seed, 10))
	}
	line := strings.Join(named, ", ")
	if more := total - uint64(len(named)); more > 0 {
		line += " and " + english.Thousands(more) + " more"
	}
	return line
}
