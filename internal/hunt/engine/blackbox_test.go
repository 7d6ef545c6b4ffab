package engine

import (
	"errors"
	"testing"

	"distsim/faults"
	"distsim/internal/run"
)

func TestBlackBoxNeedsALocalScenario(t *testing.T) {
	s := &Scenario{Name: "remote", Elsewhere: func(faults.Plan, run.Options) (*run.Result, error) { return nil, errors.New("it ran") }}
	if _, err := (&Hunt{Scenario: s, From: 1, To: 1, BlackBox: true}).Run(t.Context()); !errors.Is(err, errBlackBoxElsewhere) {
		t.Errorf("got %v", err)
	}
}
