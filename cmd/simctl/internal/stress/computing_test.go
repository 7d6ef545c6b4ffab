//go:build linux && (amd64 || arm64)

package stress

import (
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// checkedFailure returns the tally of a test's first failing seed without stalls, after the check for computing.
func checkedFailure(t *testing.T, p *Package, name string) *tally {
	t.Helper()
	s := &Sweep{Stalls: Stalls{Lines: []string{}}, Workers: 1}
	failing := newTally(Test{Name: name}, &Selection{Package: p})
	for seed := uint64(1); failing.anyFailed == 0; seed++ {
		if seed > 20 {
			t.Fatalf("%s passes 20 seeds", name)
		}
		failing.add(must(p.Run(s.Stalls.Attempt(failing.Test, seed)))(t))
	}
	if err := s.checkComputing(t.Context(), []*tally{failing}); err != nil {
		t.Fatal(err)
	}
	return failing
}

func TestSweepTimeoutDuringComputingIsInconclusive(t *testing.T) {
	sweep.Only(t)
	p := openWith(t, "features", Options{FailFast: true})
	const seeds = 6
	got := must(newSweep(t, p, "ComputesUntilTimeout", 1, seeds).Run(t.Context()))(t)[0].Tests[0]
	if got.Result != Inconclusive || !strings.Contains(got.Reason, "computing in the test takes no virtual time") {
		t.Errorf("got %s: %s, want that computing makes it inconclusive", got.Result, got.Reason)
	}
	if got.Runs != seeds || got.Failed == 0 || got.Failed == seeds {
		t.Errorf("%d of %d seeds fail, want some of all %d", got.Failed, got.Runs, seeds)
	}
}

func TestSweepComputingExcusesOnlyFailuresThatNeedTime(t *testing.T) {
	sweep.Only(t)
	for name, want := range map[string]string{
		"TestComputesUntilDeadline":    Inconclusive,
		"TestComputesTooLittle":        Fail,
		"TestComputesInPlaceOfWaiting": Fail,
		"TestComputesBeforeARace":      Fail,
	} {
		if got, reason := checkedFailure(t, must(features())(t), name).result(); got != want {
			t.Errorf("%s: got %s (%s), want %s", name, got, reason, want)
		}
	}
}

func TestSweepComputingExcusesNoOtherSubtest(t *testing.T) {
	sweep.Only(t)
	const name = "TestComputesInSubtest"
	subtests := checkedFailure(t, must(features())(t), name).subtests
	for subtest, want := range map[string]string{"/cancelled": Inconclusive, "/wrong": Fail} {
		if got, reason := subtests[name+subtest].result(); got != want {
			t.Errorf("%s: got %s (%s), want %s", subtest, got, reason, want)
		}
	}
}

func TestAnotherFailureOutweighsComputing(t *testing.T) {
	test := newTally(Test{Name: "TestBoth"}, nil)
	test.add(&Outcome{Attempt: Attempt{Seed: 1}, Kind: "assertion", key: "timer"})
	test.add(&Outcome{Attempt: Attempt{Seed: 2}, Kind: "panic", key: "bug"})
	test.groups["timer"].computing = "it computes"
	if got, _ := test.result(); got != Fail {
		t.Errorf("got %s, want %s", got, Fail)
	}
}
