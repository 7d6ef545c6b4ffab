//go:build linux && (amd64 || arm64)

package stress

import (
	"context"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
)

var usual = Stalls{Longest: 5 * time.Millisecond}

var features = sync.OnceValues(func() (*Package, error) {
	return open(context.Background(), "./testdata/features")
})

func open(ctx context.Context, name string) (*Package, error) {
	all, err := Find(ctx, "", []string{name}, Options{Tier: TierGuest, Timeout: time.Minute, RealMachine: true})
	if err != nil {
		return nil, err
	}
	if all[0].Err != nil {
		return nil, all[0].Err
	}
	return all[0].Package, all[0].build(ctx)
}

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func newSweep(t *testing.T, p *Package, pattern string, from, to int) *Sweep {
	t.Helper()
	tests := must(p.Tests(must(ParseFilter(pattern))(t)))(t)
	return &Sweep{Packages: []*Selection{{Package: p, Tests: tests}}, From: uint64(from), To: uint64(to), Stalls: usual, Workers: 2}
}

func sweepFeatures(t *testing.T, pattern string, seeds int) *Report {
	t.Helper()
	return must(newSweep(t, must(features())(t), pattern, 1, seeds).Run(t.Context()))(t)[0]
}

func runOnce(t *testing.T, test string) *Outcome {
	t.Helper()
	return must(must(features())(t).Run(Attempt{Test: Test{Name: test}, Seed: 1}))(t)
}

func TestOrdinaryTestsPass(t *testing.T) {
	r := sweepFeatures(t, "Pass|Calendar|Skips", 8)
	if r.Count(Pass) != 9 || r.Count(Skip) != 1 || r.Runs != 80 {
		t.Errorf("got %+v, want 9 tests that pass and 1 that is skipped, with 8 seeds each", r)
	}
}

func TestCodeThatInlinesAnIntrinsicRuns(t *testing.T) {
	if o := runOnce(t, "TestConstantTime"); o.Kind != "" || o.Unmatched {
		t.Errorf("got %q: %s, want a pass", o.Kind, o.Summary)
	}
}

func TestPatternSelectsSubtests(t *testing.T) {
	if r := sweepFeatures(t, "Sub[/t]ests/good", 1); r.Count(Pass) != 1 {
		t.Errorf("got %+v, want a pass", r)
	}
	if o := runOnce(t, "TestSubtests"); !strings.HasSuffix(o.Summary, ": always") {
		t.Errorf("with all subtests the failure is %q", o.Summary)
	}
	if _, err := newSweep(t, must(features())(t), "Subtests/absent", 1, 1).Run(t.Context()); err == nil || !strings.Contains(err.Error(), "no subtest") {
		t.Errorf("with a pattern that matches no subtest, the error is %v", err)
	}
}

func TestSummaryIsTheErrorOnOneLine(t *testing.T) {
	if o := runOnce(t, "TestReportsLikeTestify"); !regexp.MustCompile(`^features_test.go:\d+: Not equal: expected: 1$`).MatchString(o.Summary) {
		t.Errorf("the summary is %q", o.Summary)
	}
}

func TestFailureShrinksToItsLineAndReplays(t *testing.T) {
	p := must(features())(t)
	s := newSweep(t, p, "LostUpdate", 1, 24)
	r := must(s.Run(t.Context()))(t)[0]
	if got := r.Tests[0]; got.Result != Fail || len(got.Failures) != 1 || got.Failed == got.Runs {
		t.Fatalf("got %+v, want one failure on some seeds", got)
	}
	f := r.Tests[0].Failures[0]
	source := string(must(os.ReadFile("testdata/features/features_test.go"))(t))
	before, _, _ := strings.Cut(source, "// the stall that matters")
	want := fmt.Sprintf("%s/features_test.go:%d", p.ImportPath, 1+strings.Count(before, "\n"))
	if len(f.Example.Lines) != 1 || !strings.HasSuffix(f.Example.Lines[0], " at "+want) || !strings.HasSuffix(f.Summary, "count = 1, want 2") {
		t.Errorf("the failure is %q with stalls at %v, want the lost update at %s", f.Summary, f.Example.Lines, want)
	}
	stalls := Stalls{Lines: f.Example.Lines, Longest: time.Duration(f.Example.StallNS)}
	if again := stalls.Example(must(p.Replay(stalls.Attempt(s.Packages[0].Tests[0], f.Example.Seed)))(t)); f.Diverges || !reflect.DeepEqual(again, f.Example) {
		t.Errorf("the replay is %+v, want %+v", again, f.Example)
	}
	s.Workers = 1
	alone := must(s.Run(t.Context()))(t)[0]
	if alone.Tests[0].Took = r.Tests[0].Took; !reflect.DeepEqual(alone.Tests, r.Tests) {
		t.Errorf("one worker reports %+v, and two %+v", alone.Tests, r.Tests)
	}
}

func TestFailuresHaveStacks(t *testing.T) {
	for test, kind := range map[string]string{"TestStuckInAccept": "deadlock", "TestNeverEnds": "timeout", "TestPanics": "panic"} {
		o := runOnce(t, test)
		if o.Kind != kind || !strings.Contains(o.Stack, "features."+test) || !strings.Contains(o.Summary, "features_test.go:") {
			t.Errorf("%s: got %s (%s), want %s at a line of the test's function:\n%s", test, o.Kind, o.Summary, kind, o.Stack)
		}
		if strings.Contains(o.Stack, "testing.runTests") {
			t.Errorf("%s: the stacks include the goroutine that waits for the test:\n%s", test, o.Stack)
		}
	}
}

func TestLongTestIsNoFailure(t *testing.T) {
	if got := sweepFeatures(t, "TakesLong", 8).Tests[0]; got.Result != Unsupported || !strings.Contains(got.Reason, "--timeout 10m") {
		t.Errorf("got %+v, want the advice of a longer timeout", got)
	}
}

func TestATimeoutHidesNoLaterFailure(t *testing.T) {
	got := sweepFeatures(t, "TestLogsAfterALongSleep", 8).Tests[0]
	if got.Result != Fail || !strings.Contains(got.Reason, "fails with --timeout 10m0s too (panic: ") {
		t.Errorf("got %+v, want the panic that follows with a longer timeout", got)
	}
	got = sweepFeatures(t, "SubtestLogsAfterALongSleep", 8).Tests[0]
	if got.Result != Fail || len(got.Subtests) != 1 || !strings.Contains(got.Subtests[0].Reason, "too (panic: ") {
		t.Errorf("in a subtest: got %+v, want that panic", got)
	}
}

// The runs that tell a leak from an idle worker need the longer timeout too.
func TestATimeoutHidesNoLeakOfSomeSeeds(t *testing.T) {
	p := must(features())(t)
	for seed := range uint64(16) {
		o := must(p.Run(Attempt{Test: Test{Name: "TestMayLeakAfterALongSleep"}, Seed: seed + 1}))(t)
		if strings.Contains(must(p.needsMoreTime(o))(t), "too (leak: ") {
			return
		}
	}
	t.Error("no seed has the leak")
}

func TestUnusedLines(t *testing.T) {
	stalls := Stalls{Lines: []string{"features_test.go:1"}}
	if o := must(must(features())(t).Run(stalls.Attempt(Test{Name: "TestPassMain"}, 1)))(t); !strings.Contains(o.Unused, "delayed at features_test.go:1;") {
		t.Errorf("got %q, want that %v is unused", o.Unused, stalls.Lines)
	}
}

func TestWhyUnsupported(t *testing.T) {
	if got := must(features())(t).possibleCauseOf(runOnce(t, "TestNeedsHelper")); !strings.Contains(got, "memory statistics") {
		t.Errorf("the possible cause in a helper is %q", got)
	}
	for test, want := range map[string]string{
		"TestNeedsFinalizer": "runtime.GC", "TestNeedsMemStats": "memory statistics", "TestNeedsProcess": "starting a process",
		"TestNeedsFile": "a file is missing", "TestNeverEnds": "", "TestPanics": "", "TestHiddenFailure": "", "TestRemovesTestdata": "",
		"TestHiddenAfterLoggedFile": "", "TestNeedsHelper": "",
	} {
		if got := must(features())(t).causeOf(runOnce(t, test)); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: the reason is %q, want %q in it", test, got, want)
		}
	}
}

func TestSweepAsksGoTestAboutTestsThatAlwaysFail(t *testing.T) {
	sweep.Only(t)
	r := sweepFeatures(t, "Panics|NeedsFile", 50)
	if panics, needsFile := r.Tests[0], r.Tests[1]; panics.Result != Fail || needsFile.Result != Unsupported || r.Runs != 2*firstSeeds {
		t.Errorf("got %+v, want a failure and an unsupported test, after %d seeds each", r, firstSeeds)
	}
}

func TestSweepPassingNativelyExcusesNothing(t *testing.T) {
	sweep.Only(t)
	want := map[string]string{"TestHiddenFailure": Fail, "TestHiddenBesideMissingFile": Fail, "TestHiddenWait": Inconclusive,
		"TestHiddenAfterLoggedFile": Inconclusive}
	for _, got := range sweepFeatures(t, "Hidden", 50).Tests {
		if got.Result != want[got.Name] || !strings.Contains(got.Reason, "go test") || !strings.Contains(got.Reason, "passes") {
			t.Errorf("got %+v, want %s, and that go test passes", got, want[got.Name])
		}
	}
}

func TestOneFailingSeedIsNotEverySeed(t *testing.T) {
	seed := int(sweepFeatures(t, "LostUpdate", 24).Tests[0].Failures[0].Seeds[0])
	r := must(newSweep(t, must(features())(t), "LostUpdate", seed, seed).Run(t.Context()))(t)[0]
	if got := r.Tests[0]; got.Result != Fail || got.Reason != "" {
		t.Errorf("got %+v, want a plain failure", got)
	}
}

func TestInterruptReportsTheRunsSoFar(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	s := newSweep(t, must(features())(t), "PassMain|PassFiles", 1, 1000)
	s.Workers, s.Progress = 1, func(uint64) { cancel() }
	if r := must(s.Run(ctx))(t)[0]; !r.Interrupted || r.Count(Pass) != 1 || r.Count(NotRun) != 1 {
		t.Errorf("got %+v, want one run", r)
	}
}

func TestOpenNeedsAPackageWithTests(t *testing.T) {
	for name, want := range map[string]string{"distsim/internal/guests/suite": "no test files", "doc.go": "is a file"} {
		if _, err := open(t.Context(), name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}

func TestProgressCountsTheRunsThatExamineFailures(t *testing.T) {
	p := &Package{}
	var shown []uint64
	s := Sweep{Packages: []*Selection{{Package: p}}, Examining: func(runs uint64) { shown = append(shown, runs) }}
	s.Progress = func(runs uint64) { t.Errorf("the progress of the seeds is shown: %d", runs) }
	p.started.Add(36)
	s.setExamining(true)
	p.started.Add(5)
	s.showProgress()
	if !slices.Equal(shown, []uint64{5}) {
		t.Errorf("got the progress %v, want 5", shown)
	}
}

func TestProgressIsRepeatedWhileNoRunEnds(t *testing.T) {
	var shown []uint64
	s := Sweep{runs: 7, Progress: func(runs uint64) { shown = append(shown, runs) }}
	ticks := make(chan time.Time)
	stop := s.repeatProgress(ticks)
	ticks <- time.Time{}
	ticks <- time.Time{}
	stop()
	if !slices.Equal(shown, []uint64{7, 7}) {
		t.Errorf("got the progress %v, want 7 twice", shown)
	}
}
