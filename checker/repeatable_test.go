package checker_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// unsteadyCounter adds 2 instead of 1 in its first call, and then once in each period.
func unsteadyCounter(period int) func(n int) int {
	calls := 0
	return func(n int) int {
		if calls++; calls%period == 1 {
			return n + 2
		}
		return n + 1
	}
}

func TestStepThatIsNotDeterministicIsAnError(t *testing.T) {
	h := inTurn("inc", 1, "inc", 2)
	ofSpec := func(s checker.Spec[int, string, int]) ([]checker.Result, error) {
		add := unsteadyCounter(40)
		s.Init = func() int { return 0 }
		s.Step = func(n int, _ string, out int, _ bool) (int, bool) { return out, add(n) == out }
		return checker.Linearizable(h, s, 0)
	}
	for name, check := range map[string]func() ([]checker.Result, error){
		"model": func() ([]checker.Result, error) {
			add := unsteadyCounter(40)
			return checker.Porcupine(h, fromZero(func(n, _, out any) (bool, any) { return add(n.(int)) == out, out }), 0)
		},
		"spec": func() ([]checker.Result, error) { return ofSpec(checker.Spec[int, string, int]{}) },
		"spec with hints": func() ([]checker.Result, error) {
			return ofSpec(checker.Spec[int, string, int]{Culprit: func([]history.Op) (int, bool) { return 0, false }})
		},
	} {
		results, err := check()
		if !errors.As(err, new(misuse.Workload)) || !strings.Contains(err.Error(), "different results for equal arguments") {
			t.Errorf("%s: got %v and the error %v", name, results, err)
		}
	}
}

func TestStatesThatDifferInAPassingHistoryAreDoubted(t *testing.T) {
	add := unsteadyCounter(2)
	r := mustCheck(t, inTurn("inc", nil), fromZero(func(n, _, _ any) (bool, any) { return true, add(n.(int)) }), 0)
	if r.Verdict != checker.Holds || !strings.Contains(doubtOf(r), "different results for equal arguments") {
		t.Errorf("got %s with the doubt %q", r.Detail, doubtOf(r))
	}
}

func TestPointerWithoutEqualIsNoted(t *testing.T) {
	for _, c := range []struct {
		equal func(a, b any) bool
		last  int
		want  checker.Verdict
		warns bool
	}{
		{nil, 2, checker.Holds, true},
		{nil, 3, checker.Violated, false},
		{func(a, b any) bool { return *a.(*int) == *b.(*int) }, 2, checker.Holds, false},
	} {
		model := porcupine.Model{
			Init:  func() any { return new(0) },
			Step:  func(n, _, out any) (bool, any) { return out == *n.(*int)+1, new(*n.(*int) + 1) },
			Equal: c.equal,
		}
		r := mustCheck(t, inTurn("inc", 1, "inc", c.last), model, 0)
		if r.Verdict != c.want || strings.Contains(doubtOf(r), "needs an Equal") != c.warns {
			t.Errorf("with Equal: %t: got %s with the doubt %q", c.equal != nil, r.Detail, doubtOf(r))
		}
	}
}

func TestRepeatedStepsCostAPassingHistoryLittle(t *testing.T) {
	calls := 0
	model := fromZero(func(n, _, _ any) (bool, any) {
		calls++
		return true, n.(int) + 1
	})
	if mustCheck(t, inTurn(slices.Repeat([]any{"inc", nil}, 200)...), model, 0, history.Unknown); calls > 212 {
		t.Errorf("200 operations took %d calls of Step", calls)
	}
}

func TestOnlyOurOwnStepsAreTrusted(t *testing.T) {
	for i, step := range []any{spec.KV().Step, spec.Register(0).Step, spec.Mutex().Step, spec.MultiRegister("").Step} {
		if !checker.IsShipped(step) {
			t.Errorf("step %d would be repeated", i)
		}
	}
	if checker.IsShipped(storeStep) {
		t.Error("a user's step would not be repeated")
	}
}

func TestRepeatedStepsNeedNoEqual(t *testing.T) {
	log := porcupine.Model{
		Init: func() any { return []any{} },
		Step: func(list, in, _ any) (bool, any) { return true, append(slices.Clone(list.([]any)), in) },
	}
	if r := mustCheck(t, inTurn("a", 1), log, 0); r.Verdict != checker.Holds || doubtOf(r) != "" {
		t.Errorf("got %s with the doubt %q", r.Detail, doubtOf(r))
	}
}

// doubtOf is the text of a result's doubt, or "".
func doubtOf(r checker.Result) string {
	if r.Evidence.Doubt == nil {
		return ""
	}
	return r.Evidence.Doubt.String()
}
