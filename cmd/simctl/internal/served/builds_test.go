package served

import (
	"testing"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/scenarios"
)

// A candidate of a shrink has no records.
func TestAProcessWithAHangEndsWithTheRequest(t *testing.T) {
	buildWith := func(n int, findings ...run.Finding) build {
		elsewhere := func(faults.Plan, run.Options) (*run.Result, error) { return &run.Result{Findings: findings}, nil }
		return build{n, &subject.Plan{Subject: &subject.Subject{Env: &subject.Env{}, Scenario: &scenarios.Scenario{Elsewhere: elsewhere}}}}
	}
	var hang run.Finding
	hang.Property = run.HangProperty
	w := &Worker{}
	w.opened = []build{buildWith(1), buildWith(2, hang)}
	for n := 1; n <= 2; n++ {
		if _, err := w.run(n, faults.Plan{}, run.Options{}); err != nil {
			t.Fatal(err)
		}
	}
	if len(w.opened) != 2 {
		t.Fatal("a process has ended within the request, so the next run waits for Config.Hang again")
	}
	w.Answer([]byte(`{}`))
	if len(w.opened) != 1 || w.opened[0].number != 1 {
		t.Errorf("the open builds are %v, want only build 1", w.opened)
	}
}
