package hunt

import (
	"testing"

	"distsim/sim/run"
)

func TestVerdicts(t *testing.T) {
	noSuccess := run.Coverage{Runs: 2, Operations: 4, NeedsSuccess: true, Outcomes: &run.Outcomes{Failed: 4}}
	plan := func(result string) []SavedPlan {
		return []SavedPlan{{Result: PlanPassed}, {Result: result}}
	}
	for name, c := range map[string]struct {
		sweep Sweep
		want  Reason
		exit  int
	}{
		"a pass":                         {Sweep{Ran: 2}, NoViolations, 0},
		"a known cause":                  {Sweep{Ran: 2, Known: true}, OnlyKnown, 0},
		"a new cause beside a known one": {Sweep{Ran: 2, Known: true, Failed: true, Undecided: Undecideds{Count: 1}}, Violations, 1},
		"an interrupt":                   {Sweep{Ran: 2, Failed: true, Interrupted: true}, Interrupted, 130},
		"no success":                     {Sweep{Ran: 2, Coverage: noSuccess}, Vacuous, 1},
		"no success in a replay":         {Sweep{Ran: 1, Coverage: noSuccess}, NoViolations, 0},
		"no success in the only seed":    {Sweep{Ran: 1, Coverage: noSuccess, OneSeedCounts: true}, Vacuous, 1},
		"no operation for a checker":     {Sweep{Ran: 2, Checker: true}, Vacuous, 1},
		"no fault was needed":            {Sweep{Ran: 1, Failed: true, Totals: &Totals{WithoutFaults: true}}, WithoutFaults, 1},
		"no expected violation":          {Sweep{Ran: 2, Unseen: true}, NeverViolated, 1},
		"a saved plan fails":             {Sweep{Plans: plan(PlanFailed)}, PlanFails, 1},
		"a saved plan is undecided":      {Sweep{Ran: 2, Plans: plan(PlanInconclusive)}, PlanUndecided, 3},
		"a saved plan is known":          {Sweep{Ran: 2, Plans: plan(PlanKnown)}, NoViolations, 0},
		"no seed":                        {Sweep{}, NoSeeds, 3},
	} {
		if got := c.sweep.Verdict(); got != c.want || got.Exit() != c.exit {
			t.Errorf("%s: got the reason %d with exit status %d, want %d and %d", name, got, got.Exit(), c.want, c.exit)
		}
	}
}
