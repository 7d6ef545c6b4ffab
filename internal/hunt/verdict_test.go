package hunt

import (
	"testing"

	"distsim/internal/doubt"
	"distsim/internal/run"
)

func TestVerdicts(t *testing.T) {
	noSuccess := run.Coverage{Runs: 2, Operations: 4, NeedsSuccess: true, Outcomes: &run.Outcomes{Failed: 4}}
	plan := func(result string) []SavedPlan {
		return []SavedPlan{{Result: PlanPassed}, {Result: result}}
	}
	slow := SavedPlan{Result: PlanFailed, Property: "hang", Detail: "a checker does not return: no progress for 1m0s"}
	endless := SavedPlan{Result: PlanFailed, Property: "hang", Detail: "a step of n1 does not end"}
	for name, c := range map[string]struct {
		sweep Sweep
		want  Reason
		exit  int
	}{
		"a pass":                                 {Sweep{Ran: 2}, NoViolations, 0},
		"a known cause":                          {Sweep{Ran: 2, Known: true}, OnlyKnown, 0},
		"a new cause beside a known one":         {Sweep{Ran: 2, Known: true, Failed: true, Undecided: Undecideds{Count: 1}}, Violations, 1},
		"an interrupt":                           {Sweep{Ran: 2, Failed: true, Interrupted: true}, Interrupted, 130},
		"no success in stored runs":              {Sweep{Ran: 2, Coverage: noSuccess, Final: true}, Doubted, 3},
		"no success that a sample has dispelled": {Sweep{Ran: 2, Coverage: noSuccess, Final: true, Dispelled: noSuccess.Remarks()}, NoViolations, 0},
		"no success in a replay":                 {Sweep{Ran: 1, Coverage: noSuccess, Final: true, Replay: true}, NoViolations, 0},
		"no success without faults":              {Sweep{Ran: 1, Coverage: noSuccess, Calm: true, Test: &Totals{WithoutFaults: true}}, WithoutFaults, 1},
		"no operation for a checker":             {Sweep{Ran: 2, Coverage: run.Coverage{Runs: 2}, Checker: true, Final: true}, Doubted, 3},
		"an error of the set-up":                 {Sweep{Ran: 1, Coverage: raising(doubt.NoChecker), Replay: true}, WrongSetUp, 2},
		"a sign of a bug":                        {Sweep{Ran: 2, Coverage: raising(doubt.ChildCrash, doubt.NoChecker)}, SignOfBug, 1},
		"a statement of scope":                   {Sweep{Ran: 2, Coverage: raising(doubt.Note)}, NoViolations, 0},
		"seen in a numbered seed":                {Sweep{Ran: 2, Coverage: raising(doubt.SharedMessage)}, WrongSetUp, 2},
		"seen only by chance":                    {Sweep{Ran: 2, Coverage: raising(doubt.SharedMessage), Drawn: true}, NoViolations, 0},
		"no fault was needed":                    {Sweep{Ran: 1, Failed: true, Test: &Totals{WithoutFaults: true}}, WithoutFaults, 1},
		"no expected violation":                  {Sweep{Ran: 2, Unseen: true}, NeverViolated, 1},
		"a saved plan fails":                     {Sweep{Plans: plan(PlanFailed)}, PlanFails, 1},
		"a saved plan is undecided":              {Sweep{Ran: 2, Plans: plan(PlanInconclusive)}, PlanUndecided, 3},
		"a saved plan is known":                  {Sweep{Ran: 2, Plans: plan(PlanKnown)}, NoViolations, 0},
		"a slow step":                            {Sweep{Ran: 1, Failed: true, Slow: true, Unseen: true, Test: &Totals{WithoutFaults: true}}, OverTime, 2},
		"a slow step in a saved plan":            {Sweep{Plans: []SavedPlan{slow}}, OverTime, 2},
		"a slow step beside a violation":         {Sweep{Ran: 1, Failed: true, Plans: []SavedPlan{slow}}, Violations, 1},
		"a hang that no clock has decided":       {Sweep{Plans: []SavedPlan{slow, endless}}, PlanFails, 1},
		"no seed":                                {Sweep{}, NoSeeds, 3},
	} {
		if got := c.sweep.Verdict(); got != c.want || got.Exit() != c.exit {
			t.Errorf("%s: got the reason %d with exit status %d, want %d and %d", name, got, got.Exit(), c.want, c.exit)
		}
	}
}

func raising(names ...doubt.Name) run.Coverage {
	c := run.Coverage{Runs: 2}
	for _, name := range names {
		c.Doubts.Add(doubt.Doubt{Name: name, Runs: 1})
	}
	return c
}

func TestTheSampleDecidesAShare(t *testing.T) {
	outages := func(n int) *Sweep { return &Sweep{Ran: 100, Coverage: run.Coverage{Runs: 100, NeverServedAgain: n}} }
	for _, c := range []struct {
		inHunt, inSample int
		want             Reason
	}{{9, 90, NoViolations}, {10, 20, Doubted}, {90, 19, NoViolations}} {
		s := outages(c.inHunt)
		s.Proven, _ = outages(c.inSample).Confirms(s.Open())
		if got := s.Verdict(); got != c.want {
			t.Errorf("%+v: got the reason %d", c, got)
		}
	}
}
