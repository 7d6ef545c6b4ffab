package step_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/step"
	"distsim/internal/describe/transcript"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

type stamp struct{ Now int64 }

// notary has no View. It panics if a client's clock differs from its own by more than 10ms.
type notary struct {
	env   *sim.Env
	first *stamp // until the second
	seen  []int
	mood  string
}

func (n *notary) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	s, ok := m.(stamp)
	if !ok {
		n.env, n.mood = env, "calm"
		return
	}
	if time.Duration(s.Now-env.Now()).Abs() > 10*time.Millisecond {
		panic("a stamp from another time")
	}
	n.first = nil
	if len(n.seen) == 0 {
		n.first = &s
	}
	n.seen = append(n.seen, len(n.seen))
}

var office = &run.System{Chaos: 3 * time.Second, World: sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}}, Build: func(s *run.Setup) {
	for range 2 {
		s.World.AddServer(func() sim.Node { return &notary{} })
	}
	s.World.AddClient(sim.Go(func(p *sim.Proc) {
		for range 20 {
			p.Sleep(100 * time.Millisecond)
			p.Send(sim.Server(1), stamp{p.Now()})
		}
	}))
}}

const officePlan = "version: 1\nscenario: office\nseed: 1\nfaults: [%s]\n"

func runOffice(t *testing.T, faults string) (*run.Result, *session) {
	t.Helper()
	plan, err := planfile.Decode("plan", fmt.Appendf(nil, officePlan, faults))
	if err != nil {
		t.Fatal(err)
	}
	r, err := office.Run(plan, run.Options{Records: true, Fields: true})
	if err != nil {
		t.Fatal(err)
	}
	s := &session{}
	s.Session, err = step.New(&s.out, r, step.Options{Width: 200})
	if err != nil {
		t.Fatal(err)
	}
	return r, s
}

func wantIn(t *testing.T, text string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from\n%s", want, text)
		}
	}
}

func TestCounterexamplesShowSkew(t *testing.T) {
	for _, c := range []struct {
		fault, words, node, reading string
		labels                      []string // of n1, n2 and c1
	}{
		{"clock_offset: {target: [n2, c1], by: -1s}", "are offset", "c1", "23:59:59.101 (1s behind", []string{"", "-1s", "-1s"}},
		{"clock_step: {target: n1, by: 20ms}", "jumps", "n1", "00:00:00.121 (20ms ahead", []string{"+20ms", "", ""}},
		{"clock_drift: {target: n1, ppm: 200000}", "20% fast", "n1", "00:00:00.121 (20.2ms ahead", []string{"+20.2ms", "", ""}},
		{"clock_slew: {target: n1, by: -30ms, ppm: 500000}", "50% slow", "n1", "00:00:00.071 (30ms behind", []string{"-30ms", "", ""}},
		{"clock_offset: {target: n1, by: 6ms}, at: 0s}, {clock_offset: {target: c1, by: -6ms}", "n1 00:00:00.006", "c1", "00:00:00.095 (6ms behind", []string{"+6ms", "", "-6ms"}},
		{"clock_freeze: {target: n1}", "stopped", "n1", "00:00:00.000 (101ms behind", []string{"-101ms", "", ""}},
	} {
		t.Run(c.words, func(t *testing.T) {
			r, s := runOffice(t, "{"+c.fault+", at: 0s}")
			listed := c.node + " " + c.reading
			wantIn(t, s.answer("story"), c.words, listed)
			wantIn(t, s.answer("continue"), listed)
			wantIn(t, s.answer("show "+c.node), c.reading)
			wantIn(t, s.answer("show"), c.reading)

			why, err := counterfactual.Explain(reduce.Subject{Run: office.Run}, r, "panic", counterfactual.Options{Budget: 10_000})
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			_ = why.WriteText(&text, 0)
			wantIn(t, text.String(), "!", listed)

			var labels []string
			steps := r.Stories()[0].Steps
			for _, n := range steps[len(steps)-1].Map.Nodes {
				labels = append(labels, n.Skew)
			}
			if !slices.Equal(labels, c.labels) {
				t.Errorf("the last picture: got %q, want %q", labels, c.labels)
			}
		})
	}
}

func TestFieldsWithoutAView(t *testing.T) {
	r, s := runOffice(t, "")
	s.Do("until n1.first.Now")
	want := "n1 at 0.101s\n  seen       [0]\n  mood       calm\n  first.Now  00:00:00.100\n"
	if got := s.answer("show n1"); got != want {
		t.Errorf("show n1: got\n%swant\n%s", got, want)
	}
	wantIn(t, s.answer("why n1.seen"), "c1 sends to n1", "seen [] → [0]")
	s.Do("to 1.9s")
	wantIn(t, s.answer("show n1"), "first.Now  -", "18 elements, ending with [2 3 ")

	var text strings.Builder
	_ = transcript.Prose(&text, r.Trace, transcript.Options{})
	wantIn(t, text.String(), "{Now:00:00:00.100}")
}

func TestSkewIsNoKindOfFault(t *testing.T) {
	_, s := runOffice(t, "")
	for _, kind := range []string{"clock_skew", "skew", "ClockSkew"} {
		wantIn(t, s.answer("fault "+kind+": {target: n1}"), "clock_offset (", "clock_drift (")
	}
}

func TestConditionsMatchTimes(t *testing.T) {
	for _, value := range []string{"00:00:00.100", "1704067200100000000"} {
		_, s := runOffice(t, "")
		s.Do("until n1.first.Now=" + value)
		wantIn(t, s.answer("show n1"), "n1 at 0.101s")
	}
}
