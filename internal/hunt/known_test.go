package hunt

import (
	"testing"

	"distsim/internal/run"
)

// Known causes excuse their own failures, and nothing else that a PASS needs.
func TestAPassWithKnownCausesMeetsTheOtherConditions(t *testing.T) {
	for _, c := range []struct {
		name      string
		succeeded int
		early     uint64
		want      Reason
	}{
		{"some seeds are checked", 5, 2, OnlyKnown},
		{"no operation succeeds", 0, 3, Doubted},
		{"all seeds end early", 5, 3, EndedEarly},
	} {
		coverage := run.Coverage{Runs: 3, Operations: 9, NeedsSuccess: true, Outcomes: &run.Outcomes{OK: c.succeeded, Unknown: 9 - c.succeeded}}
		s := Sweep{Ran: 3, Known: true, Checker: true, Final: true, Coverage: coverage, Test: &Totals{EndedEarly: c.early}}
		if got := s.Verdict(); got != c.want {
			t.Errorf("%s: got the reason %d, want %d", c.name, got, c.want)
		}
	}
	if got := EndedEarly.Exit(); got != 3 {
		t.Errorf("a test whose seeds all end early exits with %d, want 3", got)
	}
}
