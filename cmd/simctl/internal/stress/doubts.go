package stress

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/english"
)

// Doubts lists what the flags have named, although it was not tested. pattern is the value of --run.
func Doubts(reports []*Report, pattern string) (all doubt.List) {
	var tests []TestReport
	checks := map[doubt.Doubt][]string{} // the names of the tests
	for _, r := range reports {
		oneSeed := r.To != nil && *r.To == r.From // it may skip a check by chance
		for _, t := range r.Tests {
			tests = append(append(tests, t), t.Subtests...)
			for _, d := range t.skippedChecks {
				if !oneSeed {
					checks[d] = append(checks[d], t.Name)
				}
			}
		}
	}
	for d, names := range checks {
		d.Text, d.Detail = "in "+someOf(names)+", "+d.Text+d.Detail, ""
		all.Add(d)
	}
	if names := unjudged(tests, pattern); names != nil {
		const remedy = "give each test what its entry in the report asks for, or take it out of --run"
		all.Add(doubt.New(doubt.UnjudgedTest, remedy, "--run names what was skipped or is unsupported: %s", someOf(names)))
	}
	return all
}

// someOf is "TestA" or "TestA and 2 more tests".
func someOf(names []string) string {
	if len(names) == 1 {
		return names[0]
	}
	return names[0] + " and " + english.Plural(len(names)-1, "more test")
}

var patternWord = lazyregexp.New(`[\pL\pN_]+`)

// unjudged returns the tests that a pattern names, and that have no verdict. A word of the pattern names the tests
// with exactly that name, or else all that contain it. One verdict among those is enough, so a wide pattern such as
// ^Test may select a test that skips itself.
func unjudged(tests []TestReport, pattern string) (names []string) {
	for _, word := range patternWord.FindAllString(pattern, -1) {
		named := slices.DeleteFunc(slices.Clone(tests), func(t TestReport) bool { return path.Base(t.Name) != word })
		if len(named) == 0 {
			named = slices.DeleteFunc(slices.Clone(tests), func(t TestReport) bool { return !strings.Contains(t.Name, word) })
		}
		if count(named, Skip)+count(named, Unsupported) == len(named) {
			for _, t := range named {
				names = append(names, t.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// noteSkippedChecks enters the checks that a flag has asked for, and that a run has not completed.
func (p *Package) noteSkippedChecks(o *Outcome) {
	leaks, state := o.leaksUnchecked, cmp.Or(o.unchecked, o.stateUnchecked)
	if o.Test.traced {
		const why = "it runs as a native program"
		leaks, state = why, why
	}
	o.skippedChecks = nil
	skip := func(flag, why string) {
		d := doubt.New(doubt.SkippedCheck, "remove the cause, or leave the test out with --skip", "no run has completed the check of %s", flag)
		d.Detail = ": " + why
		o.skippedChecks.Add(d)
	}
	if leaks != "" && (p.Leaks == LeaksOn || p.Leaks == LeaksAll) {
		skip("--leaks", leaks)
	}
	if state != "" && len(p.State) > 0 {
		skip("--state", state)
	}
}

// addSkippedChecks enters those of a run that has passed.
func (t *tally) addSkippedChecks(o *Outcome) {
	if o.Kind == "" && !o.Skipped && !o.Unmatched {
		t.passed++
		t.skippedChecks.Add(o.skippedChecks.InRun(o.Seed)...)
	}
}

// alwaysSkipped lists the checks that none of those runs has completed.
func (t *tally) alwaysSkipped() (all doubt.List) {
	for _, d := range t.skippedChecks {
		if d.Runs == t.passed {
			d.Runs, d.Seed = 0, 0
			all = append(all, d)
		}
	}
	return all
}
