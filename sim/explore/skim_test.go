package explore_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/explore"
)

func TestSkimmingRunsTheSameCasesAndAsksLess(t *testing.T) {
	search := func(skim bool) (cases []string, asked int) {
		x := &toy{servers: 3, eager: 2}
		may := func(id sim.Identity) bool { asked++; return id.Node != sim.Server(3) || id.Purpose == sim.ForLoss }
		b := explore.Bounds{Crashes: 2, Losses: 1, RestartAfter: []time.Duration{ms, 100 * ms}, May: may, Skim: skim}
		explore.Run(b, func(c *explore.Case) string {
			outcome := x.run(c)
			cases = append(cases, fmt.Sprint(c, outcome, x.w.Hash()))
			return outcome
		})
		return cases, asked
	}
	want, all := search(false)
	got, few := search(true)
	if !slices.Equal(got, want) || len(want) < 1000 {
		t.Errorf("%d skimmed cases are not the %d others", len(got), len(want))
	}
	if few >= all*3/4 {
		t.Errorf("skimming asks about %d of %d decisions", few, all)
	}
}

func TestSkimmedRunsMustBeFunctions(t *testing.T) {
	defer func() {
		if r := fmt.Sprint(recover()); !strings.Contains(r, "not deterministic") || !strings.Contains(r, " in event ") {
			t.Errorf("panic: %s", r)
		}
	}()
	explore.Run(explore.Bounds{Crashes: 1, Losses: 1, Skim: true}, func(c *explore.Case) string {
		return (&toy{servers: 2 + c.Number%2}).run(c)
	})
}
