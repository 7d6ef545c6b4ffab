package stress

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/internal/lazyregexp"
)

// together is the Test that runs several in one process, as -count and -shuffle do.
func together(tests []Test, f Filter) Test {
	var names []string
	for _, t := range tests {
		names = append(names, t.Name)
	}
	return Test{Name: "TestMain", Subtests: f.subtests, members: strings.Join(names, " "), top: cmp.Or(f.top.String(), ".")}
}

var (
	testHeader = lazyregexp.New(`^=== (RUN|CONT|NAME|PAUSE) +([^\s/]+)(/?)`)
	testEnd    = lazyregexp.New(`--- (PASS|FAIL|SKIP): ([^\s/]+) \(`)
)

// readMembers finds the result of each test of a shared process. A failure belongs to the tests that have failed, and
// to those in its stacks, or else to those that were running, or else to TestMain.
func (o *Outcome) readMembers() {
	o.results = map[string]string{}
	running := map[string]bool{}
	for _, line := range o.Output {
		if m := testHeader.FindStringSubmatch(line); m != nil && m[3] == "" && m[1] != "NAME" {
			running[m[2]] = m[1] != "PAUSE"
		} else if m := testEnd.FindStringSubmatch(line); m != nil {
			if running[m[2]] = false; o.results[m[2]] != Fail {
				o.results[m[2]] = strings.ToLower(m[1])
			}
		}
	}
	if o.Kind == "" {
		return
	}
	names := strings.Fields(o.Test.members)
	inStacks := namedIn(o.Stack)
	byStacks := o.Kind != "timeout" && o.Kind != "deadlock" || o.after.Began // those list all goroutines
	byStacks = byStacks && slices.ContainsFunc(names, inStacks)
	for _, name := range names {
		if byStacks && inStacks(name) || !byStacks && running[name] || o.results[name] == Fail || name == o.violator {
			o.culprits = append(o.culprits, name)
		}
	}
	ownerless := func(stack string) bool { return !slices.ContainsFunc(names, namedIn(stack)) }
	if o.culprits == nil || o.Kind == "leak" && slices.ContainsFunc(strings.Split(o.Stack, "\n\n"), ownerless) {
		o.culprits = append(o.culprits, o.Test.Name)
	}
	o.key += " " + strings.Join(o.culprits, " ")
}

// namedIn returns whether stacks have a function of some name, or one of its closures.
func namedIn(stacks string) func(name string) bool {
	return func(name string) bool { return regexp.MustCompile(`\.` + name + `[.(\s]`).MatchString(stacks) }
}

// culprit is the first test that has failed.
func (o *Outcome) culprit() Test {
	if o.culprits == nil {
		return o.Test
	}
	return Test{Name: o.culprits[0]}
}

// summaryOf is the first error of one test of a shared process.
func (o *Outcome) summaryOf(name string) string {
	if o.Kind != "assertion" && (o.Kind != safetyKind || name == o.violator || o.results[name] != Fail) {
		return o.Summary
	}
	own, current := Outcome{Attempt: Attempt{Test: Test{Name: name}}}, ""
	for _, line := range o.Output {
		if m := testHeader.FindStringSubmatch(line); m != nil {
			current = m[2]
		} else if current == name && slices.Contains(o.errors, line) {
			own.errors = append(own.errors, line)
		} else if current == name {
			own.Output = append(own.Output, line)
		}
	}
	return own.firstError()
}

// failedSubtest is the first that has failed of one test of a shared process, or "".
func (o *Outcome) failedSubtest(name string) string {
	t := o.transcript(name)
	if i := slices.IndexFunc(t.names, t.failsItself); i > 0 && o.Kind == "assertion" {
		return t.names[i]
	}
	return ""
}

// unsupportedInMembers examines the tests alone that have failed a shared process, and returns the tallies of their
// unsupported subtests. In such a process only those are left out, and have results of their own.
func (s *Sweep) unsupportedInMembers(ctx context.Context, t *tally, last uint64) (found []*tally, err error) {
	failure := t.sorted()[0].example
	for _, name := range failure.culprits {
		if len(failure.transcript(name).names) == 1 {
			continue
		}
		alone := newTally(Test{Name: name, Subtests: t.Subtests, leftOut: t.leftOut, traced: t.traced}, t.pkg)
		if err := s.fill(ctx, alone, last); err != nil {
			return nil, err
		}
		if err := s.examine(ctx, alone, last); err != nil {
			return nil, err
		}
		found = append(found, slices.DeleteFunc(alone.all()[1:], func(x *tally) bool { return x.verdict != Unsupported })...)
	}
	return found, nil
}

// A memberResult is a test of a shared process, and how it has ended.
type memberResult struct{ name, result string }

// split turns the report of a shared process into one for each test.
func (t *tally) split(whole TestReport, s Stalls) (all []TestReport) {
	names := strings.Fields(t.members)
	var notes []string
	for _, note := range whole.Notes {
		notes = append(notes, "in the process of all tests, "+note)
	}
	if t.settled != "" && t.failed == t.runs {
		notes = append(notes, "leaks were not checked, as another test of the process fails on every seed")
	}
	for _, name := range append(names, t.Name) {
		r := TestReport{Name: name, Tier: t.Tier(), Failures: []Failure{}, Took: whole.Took / time.Duration(len(names))}
		for i, g := range t.sorted() {
			if f := whole.Failures[i]; slices.Contains(g.example.culprits, name) {
				f.Summary, f.Subtest = g.example.summaryOf(name), g.example.failedSubtest(name)
				r.Failures, r.Failed = append(r.Failures, f), r.Failed+f.Count
			}
		}
		passed := t.ends[memberResult{name, Pass}]
		switch r.Runs = min(t.runs, r.Failed+passed+t.ends[memberResult{name, Skip}]); {
		case r.Failed > 0:
			r.Result, r.Reason = whole.Result, whole.Reason
		case name == t.Name:
			continue
		case t.settled != "" && t.verdict != Fail:
			r.Result, r.Reason = NotRun, "it shares its process with a test that cannot run; leave that out with -skip"
		case passed > 0:
			r.Result, r.Notes, r.skippedChecks = Pass, notes, whole.skippedChecks
		case r.Runs > 0 || whole.Result == Pass:
			r.Result = Skip
		default:
			r.Result = NotRun
		}
		for _, x := range t.all()[1:] {
			if isBelow(x.subtest, name) {
				r.Subtests = append(r.Subtests, x.report(s))
			}
		}
		r.setLeaksApart()
		all = append(all, r)
	}
	all[len(all)-1].Output = whole.Output
	all[len(all)-1].Tolerated = whole.Tolerated
	return all
}
