package counterfactual_test

import (
	"errors"
	"regexp"
	"slices"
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
	note  struct{ Version int }
	pulse struct{}
)

// noteTaker also takes a note that a newer one has overtaken.
type noteTaker struct{ version, ticks int }

func (n *noteTaker) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(note); ok {
		n.version = m.Version
		return
	}
	n.ticks++
	env.Arm(pulse{}, time.Millisecond)
}

// notes fails at its end, long after the faulty step, if the last two notes were swapped.
func notes() reduce.Subject {
	const last = 4
	system := &run.System{
		World:    sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 9*time.Millisecond)}},
		MinChaos: 60 * time.Millisecond, Chaos: 60 * time.Millisecond,
		Build: func(s *run.Setup) {
			n1 := s.World.AddServer(func() sim.Node { return &noteTaker{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				for v := 1; v <= last; v++ {
					p.Send(n1, note{v})
					p.Sleep(6 * time.Millisecond)
				}
			}))
			s.Check = func() error {
				if s.World.Node(n1).(*noteTaker).version != last {
					return errors.New("n1 is behind")
				}
				return nil
			}
		},
	}
	return reduce.Subject{Run: system.Run}
}

func explainedNotes(t *testing.T) (*counterfactual.Explanation, *run.Result) {
	t.Helper()
	for seed := range uint64(1000) {
		r, err := notes().Run(faults.Plan{Version: faults.Version, Seed: seed + 1, Faults: []faults.Entry{}}, run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if !r.Verdict().Broken() {
			continue
		}
		why, err := counterfactual.Explain(notes(), r, "check", counterfactual.Options{TextOnly: true})
		if err != nil {
			t.Fatal(err)
		}
		return why, r
	}
	t.Fatal("no seed fails")
	return nil, nil
}

func TestHintsAreTheUnusualStepsThatTheOutlineLacks(t *testing.T) {
	why, r := explainedNotes(t)
	rank := func(shown ...uint64) string {
		why.SetUnusual(counterfactual.Rank(notes(), r, "check", counterfactual.RankOptions{Budget: 200_000, Shown: shown}))
		return why.Hints(0)
	}
	if text := rank(); text != "" {
		t.Errorf("got hints that were not asked for:%s", text)
	}
	faulty := regexp.MustCompile(`\n\? \d\.\d+s  n1 gets note\{Version:3\} from c1: version 4→3\n`)
	if text := rank(0); !faulty.MatchString(text) || strings.Contains(text, "failing runs") || strings.Count(text, "\n?") > 3 {
		t.Errorf("want at most three hints, among them the faulty step, and no statistics:%s", text)
	}
	first := why.Unusual.Steps[0].Record
	if text := rank(first); faulty.MatchString(text) || why.Unusual.Steps[0].Record != first {
		t.Errorf("a step of the outline must stay in the ranking, and be no hint:%s", text)
	}
	for _, s := range slices.Concat(why.Unusual.Steps, why.Unusual.Hints) {
		if s.Passing.With == s.Passing.Of {
			t.Errorf("all similar passing runs share this step: %+v", s)
		}
	}
}

func TestAHintHasItsOwnWordsAmongIdleSteps(t *testing.T) {
	why, r := explainedNotes(t)
	for _, row := range why.Account.Rows {
		if row.LastStep > 0 && r.Trace.At(row.Record).Node.IsServer() {
			why.SetUnusual(&counterfactual.Unusual{Hints: []counterfactual.UnusualStep{{Record: row.Record}}})
			if text := why.Hints(0); !regexp.MustCompile(`n1 timer pulse: ticks \d+→\d+\n`).MatchString(text) {
				t.Errorf("want one step of the row %q:%s", row.Text, text)
			}
			return
		}
	}
	t.Fatal("no row has several steps")
}
