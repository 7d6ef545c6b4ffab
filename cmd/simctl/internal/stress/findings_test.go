//go:build linux && (amd64 || arm64)

package stress

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/guests/suite"
)

// openWith builds a package of testdata.
func openWith(t *testing.T, name string, opt Options) *Package {
	t.Helper()
	sweep.Only(t)
	opt.Timeout, opt.RealMachine = time.Minute, true
	p := must(Find(t.Context(), "", []string{"./testdata/" + name}, opt))(t)[0]
	return must(p.Package, p.build(t.Context()))(t)
}

// marked returns the lines of a package's test file that end with a mark, as file:line.
func marked(t *testing.T, name, mark string) (lines []string) {
	for i, line := range strings.Split(string(must(os.ReadFile(path.Join("testdata", name, name+"_test.go")))(t)), "\n") {
		if strings.HasSuffix(line, "// @"+mark) {
			lines = append(lines, fmt.Sprintf("%s_test.go:%d", name, i+1))
		}
	}
	if lines == nil {
		t.Fatalf("%s has no mark %s", name, mark)
	}
	return lines
}

// wantFailure checks that a test fails in one way, at some lines, and that the example replays.
func wantFailure(t *testing.T, p *Package, r TestReport, kind string, lines []string) Example {
	t.Helper()
	if r.Result != Fail || len(r.Failures) != 1 || r.Failures[0].Kind != kind {
		t.Fatalf("got %+v, want one %s", r, kind)
	}
	f, e := r.Failures[0], r.Failures[0].Example
	for _, line := range lines {
		if !strings.Contains(f.Summary, line) || kind != "assertion" && !strings.Contains(e.Stack, line) {
			t.Errorf("%s: want %s in the summary and the stacks:\n%s\n%s", r.Name, line, f.Summary, e.Stack)
		}
	}
	if strings.Contains(e.Stack, "0x") || strings.Contains(e.Stack, "\ntesting.") {
		t.Errorf("%s: want no addresses and no frames of package testing:\n%s", r.Name, e.Stack)
	}
	stalls := Stalls{Lines: e.Lines, Longest: time.Duration(e.StallNS), Late: new(time.Duration(e.LateNS))}
	if again := must(p.Run(stalls.Attempt(e.Test, e.Seed)))(t); f.Diverges || stalls.Example(again).Hash != e.Hash || again.Summary != f.Summary {
		t.Errorf("%s: the replay is %+v, want %+v", r.Name, again, f)
	}
	return e
}

func TestSweepLeaksAndLateFailures(t *testing.T) {
	p := openWith(t, "after", Options{})
	marks := map[string][2]string{
		"TestLeakAtAMutex": {"leak", "mutex"}, "TestLeakOnSomeSeeds": {"leak", "missed"}, "TestLatePanic": {"panic", "panic"}, "TestLateCycle": {"deadlock", "cycle"},
		"TestLeakBesideAGlobalWorker": {"leak", "group"},
	}
	for _, r := range must(newSweep(t, p, "Leak|Late", 1, 100).Run(t.Context()))(t)[0].Tests {
		want, ok := marks[r.Name]
		if !ok {
			want = [2]string{"leak", "send"}
		}
		wantFailure(t, p, r, want[0], marked(t, "after", want[1]))
		if !strings.HasPrefix(r.Failures[0].Summary, afterTheTest) || r.Runs != 100 || (r.Failed < r.Runs) != (r.Name == "TestLeakOnSomeSeeds") {
			t.Errorf("got %+v, want failures after the test, and all seeds", r)
		}
	}
}

func TestSweepModesOfLeaks(t *testing.T) {
	for mode, want := range map[string]string{
		LeaksOff: "", LeaksOn: "fail:TestLeakOfASender note:TestIdleWorker",
		LeaksAll: "fail:TestLeakOfASender fail:TestIdleWorker fail:TestReachable fail:TestFinalized",
	} {
		var got []string
		s := newSweep(t, openWith(t, "after", Options{Leaks: mode}), "Sender|Idle|Reachable|Finalized|Lasting", 1, 8)
		for _, r := range must(s.Run(t.Context()))(t)[0].Tests {
			if r.Result != Pass {
				got = append(got, r.Result+":"+r.Name)
			} else if r.Notes != nil {
				got = append(got, "note:"+r.Name)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("--leaks=%s: got %v, want %s", mode, got, want)
		}
	}
}

func TestLeftGoroutinesAreNamedByLinesOutsideTheStandardLibrary(t *testing.T) {
	const (
		wait      = "sync.semacquire()\n\truntime/sema.go:114\nsync.(*WaitGroup).Wait()\n\tsync/waitgroup.go:206\n"
		own       = "kv.work()\n\tkv/pool.go:7\n"
		pipe      = "io.(*pipe).read()\n\tio/pipe.go:57\n"
		module    = "example.com/lib.Copy()\n\texample.com/lib@v1.0.0/copy.go:9\n"
		byOwn     = "created by kv.Start in goroutine 7\n\tkv/pool.go:20\n"
		byLibrary = "created by sync.(*WaitGroup).Go in goroutine 7\n\tsync/waitgroup.go:238\n"
	)
	var p Package
	p.source.Module.Path = "kv"
	for stack, want := range map[string]string{
		wait + own + byOwn:    "at pool.go:7, started at pool.go:20",
		wait + byOwn:          "at pool.go:20, started at pool.go:20",
		own + byLibrary:       "at pool.go:7, started by sync.WaitGroup.Go",
		pipe + module + byOwn: "at copy.go:9, started at pool.go:20",
		pipe + byLibrary:      "at pipe.go:57, started by sync.WaitGroup.Go",
	} {
		if got := p.whereLeft(stack); got != want {
			t.Errorf("got %q, want %q for\n%s", got, want, stack)
		}
	}
}

func TestSweepBusyLoopsAndWatchdogsAfterTheTestAreNoFailures(t *testing.T) {
	for test, env := range map[string][]string{"TestBusyLoop": nil, "TestIdleWorker": {"WATCHDOG=1"}} {
		o := must(openWith(t, "after", Options{Env: env}).Run(Attempt{Test: Test{Name: test}}))(t)
		if o.Kind != "" || !strings.Contains(fmt.Sprint(o.Notes), "leaks were not checked") {
			t.Errorf("got %+v, want a pass with a note", o)
		}
	}
}

func TestSweepRepetitionsHideNoLeakAndBlameItsTest(t *testing.T) {
	s := newSweep(t, openWith(t, "after", Options{Count: 30}), "Sender|Coin|LastingTimer", 1, 2)
	if got := must(s.Run(t.Context()))(t)[0].Tests; len(got) != 4 || got[1].Result != Fail || got[2].Result != Pass || got[3].Name != "TestMain" {
		t.Errorf("got %+v, want failures of TestCoin, and of TestMain for the leak in a helper", got)
	}
}

func TestSweepRaceDetectorGetsNoExtraEdge(t *testing.T) {
	p := openWith(t, "races", Options{Race: true})
	for _, r := range must(newSweep(t, p, "Bug", 1, 8).Run(t.Context()))(t)[0].Tests {
		mark, ok := map[string]string{"TestBugPointerKeys": "keys", "TestBugAfterTheTest": "late"}[r.Name]
		if !ok {
			mark = "unordered"
		}
		e := wantFailure(t, p, r, "race", marked(t, "races", mark))
		ids := involved(&Outcome{Stack: e.Stack})
		if len(ids) != 2 || r.Failed != r.Runs {
			t.Errorf("got %+v, want two stacks, and a race on every seed", r)
		}
		for _, id := range ids {
			if !slices.ContainsFunc(e.Interleaving, func(s Step) bool { return s.Goroutine == id || s.Action == fmt.Sprint("starts goroutine ", id) }) {
				t.Errorf("%s: goroutine %d is not in %+v", r.Name, id, e.Interleaving)
			}
		}
	}
}

func TestSweepRaceDetectorLosesNoEdge(t *testing.T) {
	p := openWith(t, "races", Options{Race: true})
	from, to := sweep.Few(t, 1, 200, 8)
	if r := must(newSweep(t, p, "Fixed", from, to).Run(t.Context()))(t)[0]; r.Count(Pass) != 8 {
		t.Errorf("got %+v, want 8 tests that pass", r)
	}
}

func TestSchedulingPoints(t *testing.T) {
	p := must(features())(t)
	for test, want := range map[string]string{"TestAtomicsApart": "@atomic", "TestChildIsEarly": "@go", "TestChildIsLate": "@go", "TestCountsSleeps": "late"} {
		e := wantFailure(t, p, sweepFeatures(t, test, 24).Tests[0], "assertion", nil)
		if late := want == "late"; late != (e.LateNS > 0) || late != (len(e.Lines) == 0) || !late && !strings.Contains(e.Lines[0], want) {
			t.Errorf("%s shrinks to %+v, want only %s", test, e, want)
		}
		if steps := e.Interleaving; len(steps) > shownSteps || steps[len(steps)-1].Action != suite.FailsTheTest ||
			slices.ContainsFunc(steps, func(s Step) bool { return s.Stall }) == (want == "late") {
			t.Errorf("%s: want the stall and the error in %+v", test, steps)
		}
	}
}

func TestSlowFailuresEndTheSeeds(t *testing.T) {
	var s Sweep
	test := &tally{pkg: &Selection{Package: &Package{}}, groups: map[string]*group{}}
	hung, quick := &Outcome{Kind: "hang", work: hangWork}, &Outcome{Kind: "panic", work: hangWork - 1}
	for i, o := range []*Outcome{{work: maxFailedWork}, quick, quick, hung, hung, hung} {
		if s.count(test, o, 0); s.over(t.Context(), test) != (i == 5) {
			t.Errorf("after run %d: %+v", i, test)
		}
	}
}

func TestInterleavingKeepsAGoroutineThatBlockedLongAgo(t *testing.T) {
	var r recorder
	r.add(suite.Step{Goroutine: 7, Action: "sends"})
	for i := range 3 * minRoom {
		r.add(suite.Step{Goroutine: 8, Action: fmt.Sprint(i)})
	}
	rows := r.interleaving([]int64{7, 8})
	if len(r.steps) > minRoom || len(rows) != shownSteps || rows[0].Action != "sends" || rows[1].Omitted != 3*minRoom-shownSteps+1 {
		t.Errorf("%d steps are kept, and the rows are %+v", len(r.steps), rows)
	}
}

func TestFastPollingIsSlowedDown(t *testing.T) {
	if o := runOnce(t, "TestPollsFast"); o.Kind != "" {
		t.Error(strings.Join(o.Output, "\n"))
	}
}

func TestVeryShortTimerFiresWithinATimeSlice(t *testing.T) {
	for seed := range uint64(16) {
		if o := must(must(features())(t).Run(Attempt{Test: Test{Name: "TestTinyTimeout"}, Seed: seed}))(t); o.Kind != "" {
			t.Errorf("seed %d: %s", seed, o.Summary)
		}
	}
}
