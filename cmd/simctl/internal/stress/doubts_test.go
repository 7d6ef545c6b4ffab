package stress

import (
	"strings"
	"testing"
)

func TestAPatternNamesTheTestsThatMustBeJudged(t *testing.T) {
	rep := &Report{Tests: []TestReport{
		{Name: "TestOpen", Result: Skip}, {Name: "TestOpenTwice", Result: Pass}, {Name: "TestTool", Result: Unsupported},
		{Name: "TestStore", Result: Pass, Subtests: []TestReport{{Name: "TestStore/memory", Result: Pass}, {Name: "TestStore/pgx", Result: Skip}}},
	}}
	for pattern, want := range map[string]string{
		"": "", ".": "", "^Test": "", "Open": "", "Store": "", "Store/memory": "", "Store|Gone": "",
		"TestOpen|TestStore": "TestOpen", "Test(Tool|Store)": "TestTool", "^TestStore$/pgx": "TestStore/pgx",
		"TestOpen|Tool|Store": "TestOpen and 1 more test",
	} {
		got := ""
		for _, d := range Doubts([]*Report{rep}, pattern) {
			_, got, _ = strings.Cut(d.Text, ": ")
		}
		if got != want {
			t.Errorf("--run %s: a doubt about %q, want %q", pattern, got, want)
		}
	}
}

func TestACheckThatAFlagNamesMustRunOnce(t *testing.T) {
	checked, busy, native := Outcome{}, Outcome{leaksUnchecked: "busy"}, Outcome{Attempt: Attempt{Test: Test{traced: true}}}
	leaks, state := Options{Leaks: LeaksOn}, Options{State: []string{"log=log"}}
	for name, c := range map[string]struct {
		opt  Options
		runs []Outcome
		want string
	}{
		"never checked":   {leaks, []Outcome{busy, busy}, "--leaks: busy"},
		"or skipped":      {leaks, []Outcome{busy, {Skipped: true}}, "--leaks: busy"},
		"native":          {leaks, []Outcome{native, native}, "--leaks: it runs as a native program"},
		"no safety":       {state, []Outcome{{unchecked: "no group"}, {stateUnchecked: "a snapshot"}}, "--state: no group"},
		"checked once":    {leaks, []Outcome{busy, checked}, ""},
		"one seed":        {leaks, []Outcome{busy}, ""},
		"without a flag":  {Options{}, []Outcome{native, native}, ""},
		"with leaks off":  {Options{Leaks: LeaksOff}, []Outcome{native, native}, ""},
		"the other check": {state, []Outcome{busy, busy}, ""},
	} {
		p, tally := &Package{Options: c.opt}, newTally(Test{Name: "TestA"}, nil)
		for i, o := range c.runs {
			o.Seed = uint64(i + 1)
			p.noteSkippedChecks(&o)
			tally.add(&o)
		}
		got := ""
		for _, d := range Doubts([]*Report{{From: 1, To: new(uint64(len(c.runs))), Tests: tally.reports(Stalls{})}}, "") {
			got += strings.TrimPrefix(d.Text, "in TestA, no run has completed the check of ")
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
