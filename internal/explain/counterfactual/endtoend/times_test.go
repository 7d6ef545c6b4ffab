package counterfactual_test

import (
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

type (
	tick struct{}
	ping struct{}
)

// prober is one of two servers. n1 has a timer at 21ms and answers pings. n2 pings it at 30ms, and
// if there is no answer by 40ms panics with a chance of 1 in odds.
type prober struct {
	ticks, odds int
	answered    bool
}

func (p *prober) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	first := env.ID() == sim.Server(1)
	switch m.(type) {
	case sim.Boot:
		env.Arm(tick{}, time.Duration(12+9*env.ID().Ordinal())*time.Millisecond)
	case ping:
		if p.answered = true; first {
			env.Send(from, ping{})
		}
	case tick:
		if p.ticks++; !first && p.ticks == 1 {
			env.Send(sim.Server(1), ping{})
			env.Arm(tick{}, 10*time.Millisecond)
		} else if !first && !p.answered && env.Intn("luck", p.odds) == 0 {
			panic("no answer")
		}
	}
}

// afterTick explains the first seed that fails when n1 crashes for 10ms after its timer.
func afterTick(t *testing.T, odds int) *counterfactual.Explanation {
	t.Helper()
	system := &run.System{MinChaos: 50 * time.Millisecond, Chaos: 50 * time.Millisecond, Build: func(s *run.Setup) {
		for range 2 {
			s.World.AddServer(func() sim.Node { return &prober{odds: odds} })
		}
	}}
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, For: 10 * time.Millisecond,
		After: sim.Identity{Subject: sim.OfTimer, Node: sim.Server(1), Name: "counterfactual_test.tick", K: 1}}
	for seed := uint64(1); seed <= 10*uint64(odds); seed++ {
		r, err := system.Run(faults.Plan{Version: faults.Version, Seed: seed, Faults: []faults.Entry{crash}}, run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Findings) == 0 {
			continue
		}
		why, err := counterfactual.Explain(reduce.Subject{Run: system.Run}, r, "panic", counterfactual.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return why
	}
	t.Fatal("no seed fails")
	return nil
}

// textOf is an explanation without its steps, as lessons show it.
func textOf(t *testing.T, why *counterfactual.Explanation) string {
	t.Helper()
	selection := *why
	selection.Account = nil
	var text strings.Builder
	if err := selection.WriteText(&text, 0); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func TestShorterFaultHasTheTimesOfTheTrace(t *testing.T) {
	text := textOf(t, afterTick(t, 1))
	for _, want := range []string{"n2 panics: no answer (panic)\n", "This does not happen if the crash that began at 0.021s ends 2ms earlier."} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from\n%s", want, text)
		}
	}
	if strings.Contains(text, " 0%") {
		t.Errorf("a failure that is certain is called rare:\n%s", text)
	}
}

// A fail rate of 0% is true of the steps before a rare draw, but a column of zeros says nothing.
func TestZeroFailRatesAreNotShown(t *testing.T) {
	why := afterTick(t, 500)
	if got := why.Steps[0].Futures; got == nil || *got != (counterfactual.Share{Of: 20}) {
		t.Errorf("after the crash %+v fail, want 0 of 20", got)
	}
	if text := textOf(t, why); strings.Contains(text, "0%") || strings.Contains(text, "fail rate") {
		t.Errorf("the fail rate is shown:\n%s", text)
	}
}
