//go:build linux && (amd64 || arm64)

package stress

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/guests/suite"
	"distsim/internal/run"
)

// resultsOf lists the result of a test, and those of its parts with the kinds of their failures.
func resultsOf(r TestReport) string {
	text := r.Result + ":"
	for _, part := range r.Parts() {
		text += fmt.Sprintf(" %s=%s", strings.TrimPrefix(part.Name, r.Name), part.Result)
		for _, f := range part.Failures {
			text += "," + f.Kind
		}
	}
	return text
}

func TestSweepJudgesEachSubtest(t *testing.T) {
	sweep.Only(t)
	const flaky, tool = "/flaky=fail,assertion", "/tool=unsupported,assertion"
	want := map[string]string{
		"TestSuiteWithTool":        "fail: =pass " + flaky + " /good=pass /group_(1)" + flaky + " /group_(1)" + tool + " " + tool,
		"TestSuiteThatEnds":        "fail: =pass /exits=fail,exit " + flaky + " /good=pass /panics=fail,panic /slow=unsupported,timeout",
		"TestSuiteInParallel":      "fail: =pass /exits=fail,exit " + flaky + " /good=pass",
		"TestSuiteOfSteps":         "pass: =pass /good=pass /next=unsupported,assertion " + tool,
		"TestSuiteWithState":       "fail: =pass /check=fail,assertion /start=pass",
		"TestSuiteWithTeardown":    "fail: =unsupported,assertion " + flaky,
		"TestSuiteThatFailsItself": "fail: =fail,panic /good=pass",
		"TestSuiteThatLeaks":       "fail: =fail,leak /starts=pass " + tool,
		"TestSuiteOfTools":         "unsupported: =skip " + tool,
	}
	r := sweepFeatures(t, "Suite", 12)
	for _, test := range r.Tests {
		if got := resultsOf(test); got != want[test.Name] || test.Failed > test.Runs {
			t.Errorf("%s, failing on %d of %d seeds:\ngot  %s\nwant %s", test.Name, test.Failed, test.Runs, got, want[test.Name])
		}
		for _, f := range test.Failures {
			wantReplay(t, f)
		}
	}
	if len(r.Tests) != len(want) || r.UnsupportedSubtests() != 2 {
		t.Errorf("%d tests, and %d unsupported subtests in those that pass; want %d and 2", len(r.Tests), r.UnsupportedSubtests(), len(want))
	}
}

func TestHangNamesItsSubtest(t *testing.T) {
	p, a := must(features())(t), Attempt{Test: Test{Name: "TestSpinsInASubtest"}, Seed: 1}
	o := must(p.judged(p.execute(p.binary, p.processOf(a), a, run.Options{Hang: 500 * time.Millisecond})))(t)
	if o.Kind != "hang" || o.Subtest != "TestSpinsInASubtest/spins" {
		t.Errorf("got %s in %q, want a hang in the second subtest", o.Kind, o.Subtest)
	}
}

func wantReplay(t *testing.T, f Failure) {
	t.Helper()
	e := f.Example
	stalls := Stalls{Lines: e.Lines, Longest: time.Duration(e.StallNS), Late: (*time.Duration)(&e.LateNS)}
	o := must(must(features())(t).Run(stalls.Attempt(e.Test, e.Seed)))(t)
	if part := o.part(f.Subtest); fmt.Sprintf("%016x", o.Hash) != e.Hash || part == nil || part.Summary != f.Summary {
		t.Errorf("%s: the replay of %q is %+v", f.Subtest, f.Summary, part)
	}
}

func TestExampleRunsItsSubtestAloneUnlessThatNeedsTheOthers(t *testing.T) {
	for pattern, want := range map[string]string{
		"SuiteWithTool/group/flaky": `^TestSuiteWithTool$/^group_\(1\)$/^flaky$`,
		"SuiteWithState":            "^TestSuiteWithState$",
	} {
		failures := sweepFeatures(t, pattern, 8).Tests[0].Failures
		if len(failures) != 1 || failures[0].Subtest == "" || failures[0].Example.Test.Pattern() != want {
			t.Fatalf("%s: got %+v, want one failure of a subtest, with the pattern %s", pattern, failures, want)
		}
		wantReplay(t, failures[0])
	}
}

func TestPatternsOfSubtests(t *testing.T) {
	test := Test{Name: "TestA", Subtests: "/[bx]/(c/d)"}.without("TestA/b/c").without("TestA/x")
	if got, want := test.Skip("Slow"), "^TestA$/^x$|^TestA$/^b$/^c$|Slow"; got != want {
		t.Errorf("it skips %s, want %s", got, want)
	}
	alone := test.alone("TestA/b")
	if got, want := alone.Pattern()+" "+alone.Skip(""), "^TestA$/^b$/(c/d) ^TestA$/^b$/^c$"; got != want {
		t.Errorf("alone it runs and skips %s, want %s", got, want)
	}
}

func TestSubtestWithASlashInItsNameHidesNoSibling(t *testing.T) {
	const output = `=== RUN   TestOpen
=== RUN   TestOpen/pgx
=== RUN   TestOpen/pgx/v5
=== RUN   TestOpen/group
=== RUN   TestOpen/group/one
--- PASS: TestOpen (0.00s)
    --- PASS: TestOpen/pgx (0.00s)
    --- PASS: TestOpen/pgx/v5 (0.00s)
    --- PASS: TestOpen/group (0.00s)
        --- PASS: TestOpen/group/one (0.00s)`
	o := Outcome{Attempt: Attempt{Test: Test{Name: "TestOpen"}}, Output: strings.Split(output, "\n"), after: &suite.After{}}
	o.split()
	var names []string
	for _, part := range o.parts {
		names = append(names, part.Name())
	}
	if got, want := strings.Join(names, " "), "TestOpen TestOpen/pgx TestOpen/pgx/v5 TestOpen/group/one"; got != want {
		t.Errorf("there are results for %s, want %s", got, want)
	}
}
