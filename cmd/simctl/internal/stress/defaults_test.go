//go:build linux && (amd64 || arm64)

package stress

import (
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

func openWithDefaults(t *testing.T, name string) *Package {
	t.Helper()
	sweep.Only(t)
	p := must(Find(t.Context(), "", []string{"./testdata/" + name}, Options{RealMachine: true}))(t)[0]
	return must(p.Package, p.build(t.Context()))(t)
}

func sweepOf(t *testing.T, p *Package, pattern string, seeds int) *Report {
	t.Helper()
	return must(newSweep(t, p, pattern, 1, seeds).Run(t.Context()))(t)[0]
}

func TestSweepDefaultTimeoutIsThatOfGoTest(t *testing.T) {
	if got := sweepOf(t, openWithDefaults(t, "features"), "NineMinutes", 20).Tests[0]; got.Result != Pass {
		t.Errorf("got %+v, want a pass", got)
	}
	if got := sweepFeatures(t, "NineMinutes", 4).Tests[0]; got.Failed == 0 {
		t.Errorf("with a limit of a minute: got %+v, want timeouts", got)
	}
}

func TestSweepEndlessTestGetsFewLongRuns(t *testing.T) {
	p := openWithDefaults(t, "features")
	p.missed.Store("TestNeverEnds", true) // keeps go test from waiting for it
	r := sweepOf(t, p, "NeverEnds", 100)
	if r.Count(Fail) != 1 || r.Runs != firstSeeds || r.Further.Probe > briefSeeds {
		t.Errorf("got %+v, want a failure after %d seeds and few probes", r, firstSeeds)
	}
	for brief, want := range map[bool]string{false: "after 10m0s", true: "after 1m0s"} {
		o := must(p.Run(Attempt{Test: Test{Name: "TestNeverEnds"}, brief: brief}))(t)
		if !strings.Contains(o.Summary, want) {
			t.Errorf("got %q, want a timeout %s", o.Summary, want)
		}
	}
	if got := sweepOf(t, p, "OftenEndless", 40).Tests[0]; got.Result != Fail || got.Runs == 40 {
		t.Errorf("got %+v, want a failure that ends the seeds", got)
	}
	if got := sweepFeatures(t, "OftenEndless", 40).Tests[0]; got.Runs < 40 {
		t.Errorf("with a chosen timeout: got %+v, want all seeds", got)
	}
}

func TestSweepIdleCheckRunsNoSeedTwice(t *testing.T) {
	for _, seeds := range []int{1, idleSeeds} {
		probes := func(mode string) uint64 {
			p := openWith(t, "after", Options{Leaks: mode})
			r := sweepOf(t, p, "IdleWorker", seeds)
			if r.Runs+r.Further.Total() != p.started.Load() || r.Further.List != 1 {
				t.Errorf("got %+v, want %d runs in all", r, p.started.Load())
			}
			return r.Further.Probe
		}
		if got := probes(LeaksOn) - probes(LeaksOff); got != uint64(idleSeeds-seeds) {
			t.Errorf("with %d seeds the check takes %d runs, want %d", seeds, got, idleSeeds-seeds)
		}
	}
}

func TestSweepLabToleratesOnlyWhatGoTestAccepts(t *testing.T) {
	p := openWithDefaults(t, "after")
	for _, c := range []struct{ test, labrpc, failure, tolerated string }{
		{"TestLeakOfASender", "", "leak", ""},
		{"TestLeakOfASender", "course/labrpc", "", "leak"},
		{"TestLateCycle", "", "deadlock", ""},
		{"TestLateCycle", "course/labrpc", "", "deadlock"},
		{"TestLatePanic", "course/labrpc", "panic", ""},
	} {
		p.labrpc = c.labrpc
		o := must(p.Run(Attempt{Test: Test{Name: c.test}, Seed: 1}))(t)
		tolerated := ""
		for _, w := range o.tolerated {
			tolerated += w.Kind
		}
		if o.Kind != c.failure || tolerated != c.tolerated || o.Stack == "" {
			t.Errorf("got the failure %q, the tolerated problem %q and the stacks %q, want %+v", o.Kind, tolerated, o.Stack, c)
		}
	}
}

func TestLongFailureOfALabIsConfirmed(t *testing.T) {
	lab, other := &Package{labrpc: "course/labrpc"}, &Package{}
	long, hung := &Outcome{Kind: "assertion", work: hangWork}, &Outcome{Kind: "hang", work: hangWork}
	if !lab.canConfirm(long) || lab.canConfirm(hung) || other.canConfirm(long) {
		t.Error("of the slow failures, want a second run only for the assertion in a lab")
	}
}

func TestSweepWorkOfALabIncludesComputing(t *testing.T) {
	p := openWithDefaults(t, "features")
	a := Attempt{Test: Test{Name: "TestOnlyArithmetic"}}
	counted := must(p.Run(a))(t).work
	p.labrpc = "course/labrpc"
	if o := must(p.Run(a))(t); o.work <= labWorkFactor*counted || o.work-o.measured != labWorkFactor*counted {
		t.Errorf("got the work %d, of which %d is measured, want more than %d times %d", o.work, o.measured, labWorkFactor, counted)
	}
}

func TestOnlyTheDefaultSeedsEndForTheirCPUTime(t *testing.T) {
	for _, byDefault := range []bool{true, false} {
		s, x := &Sweep{DefaultSeeds: byDefault}, newTally(Test{}, &Selection{})
		s.spend(x, labTestCPU/2)
		early := s.over(t.Context(), x)
		s.spend(x, labTestCPU/2)
		if early || s.over(t.Context(), x) != byDefault || (x.allNotes() != nil) != byDefault {
			t.Errorf("default seeds %t: over at half %t, then %+v", byDefault, early, x)
		}
	}
}
