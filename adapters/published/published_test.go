package published

import (
	"slices"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

func TestEntries(t *testing.T) {
	for name, l := range libraries {
		if l.Set != Tuning && l.Set != HeldOut && l.Set != Servers {
			t.Errorf("%s: the set is %q, want Tuning, HeldOut or Servers", name, l.Set)
		}
		if l.Bug == "" || l.Fixed == "" || l.Bug == l.Fixed {
			t.Errorf("%s: the versions are %q and %q, want two different ones", name, l.Bug, l.Fixed)
		}
		if (l.Report == "") != (l.Set == HeldOut) {
			t.Errorf("%s: the report is %q, want one exactly if the library is not held out", name, l.Report)
		}
	}
}

// A language model staged the plans from the reports. They show that the tests can detect the bugs, and not that a hunt does.
func TestStagedPlans(t *testing.T) {
	deadlines := map[string]time.Duration{
		"asynq":     200 * time.Second, // after the search for abandoned jobs at 120s, and a retry's delay of up to 45s
		"watermill": time.Minute,
	}
	for name, deadline := range deadlines {
		t.Run(name, func(t *testing.T) {
			l := libraries[name]
			if o := replay(t, l, l.Bug, deadline); !o.Failed() || o.Findings[0].Property != "at-least-once" {
				t.Errorf("%s must lose a job, but:\n%s", l.Bug, o.Report())
			}
			if o := replay(t, l, l.Fixed, deadline); o.Failed() {
				t.Errorf("%s has the fix, but:\n%s", l.Fixed, o.Report())
			}
		})
	}
}

func replay(t *testing.T, l Library, version string, deadline time.Duration) *simtest.Outcome {
	plan, err := planfile.Read("testdata/" + l.Name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	s := l.test(t, version)
	s.config.Judge = lostAfter(deadline, s.config.Judge)
	return s.replay(t, plan)
}

// replay runs a plan. One that passes must have had all its faults, and an operation that succeeded.
func (s *system) replay(t *testing.T, plan faults.Plan) *simtest.Outcome {
	outcome, err := simtest.Replay(s.config, plan, s.build)
	if err != nil {
		t.Fatal(err)
	}
	if outcome.Failed() {
		return outcome
	}
	if unapplied := outcome.Result.Unapplied; len(unapplied) > 0 {
		t.Errorf("the plan passes, but these faults were not applied: %v", unapplied)
	}
	if !slices.ContainsFunc(outcome.Result.Operations, func(op history.Op) bool { return op.Outcome == history.OK }) {
		t.Error("the plan passes, but no operation has succeeded")
	}
	return outcome
}

// lostAfter takes work that is still missing after a time for lost. Otherwise a run goes on for up to an hour before it
// fails, which costs several times as much.
func lostAfter(deadline time.Duration, judge simtest.Judge) simtest.Judge {
	return func(h []history.Op) ([]checker.Result, error) {
		results, err := judge(h)
		for i, r := range results {
			if r.Verdict == checker.Stalled && h[len(h)-1].InvokedAt > deadline {
				results[i].Verdict = checker.Violated
			}
		}
		return results, err
	}
}
