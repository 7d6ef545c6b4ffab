package compare_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/internal/describe/compare"
	"distsim/internal/describe/portable"
	"distsim/sim"
)

// build is a version of a relay without views: c1 asks n1 five times, and n1 also reports to n2.
type build struct {
	report  sim.Message      // what n1 tells n2 of each request; nil: nothing
	wrong   int              // the answer to the last request is off by this much
	saved   string           // what n1 writes at the third request
	timeout time.Duration    // of the timer that n1 sets when it starts
	other   func(e *sim.Env) // what n2 does with a report
}

type (
	hello struct{ N int }
	tick  struct{}
)

func (hello) TypeName() string { return "toy/toy.hello" }

type relay struct{ build }

func (r *relay) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		if r.timeout > 0 && env.ID() == sim.Server(1) {
			env.Arm(tick{}, r.timeout)
		}
	case hello:
		if r.other != nil {
			r.other(env)
		}
	case ask:
		if r.report != nil {
			env.Send(sim.Server(2), r.report)
		}
		if m.N == 2 && r.saved != "" {
			_ = env.File("state").Append([]byte(r.saved))
		}
		if m.N == 4 {
			m.N += r.wrong
		}
		env.Reply(env.ReplyTo(), answer(m))
	}
}

// run blames the last operation.
func (b build) run() *portable.Run {
	w := sim.New(sim.Config{Seed: 1, Records: true, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
	for range 2 {
		w.AddServer(func() sim.Node { return &relay{b} })
	}
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for i := range 5 {
			o := p.Invoke(p.NextOp(), i)
			a, _ := sim.Call[answer](p, sim.Server(1), ask{i}, 20*time.Millisecond)
			o.OK(a.N)
		}
	}))
	w.RunUntil(sim.Time(time.Second))
	w.Close()
	found := []portable.Finding{{Property: "right", Verdict: "violated", Ops: []string{"c1#5"}}}
	return portable.Of(portable.Header{Scenario: "toy", Seed: 1, End: w.Now()}, w.Trace(), w.History(), found)
}

// inA tells the side A of each difference.
func inA(first *compare.Parting, later []compare.Parting) (lines []string) {
	if first == nil {
		return nil
	}
	for _, p := range append([]compare.Parting{*first}, later...) {
		if p.A == nil {
			lines = append(lines, "only B: "+p.B.Text)
		} else {
			lines = append(lines, p.A.Text+" → "+p.A.Then)
		}
	}
	return lines
}

func TestDifferencesThatLeadToAFailure(t *testing.T) {
	writes := func(env *sim.Env) { _ = env.File("log").Append([]byte("x")) }
	wrongAnswer := []string{
		"n1 receives from c1: ask {N:4} → sends to c1: answer {N:11}",
		"c1 completes c1#5 4 -> 11 → ",
	}
	for name, c := range map[string]struct {
		a, b build
		want []string
	}{
		"equal":                           {},
		"the first difference is the bug": {a: build{wrong: 7}, want: wrongAnswer},
		"another node differs without effect": {a: build{wrong: 7, report: hello{}, other: writes}, b: build{report: hello{}},
			want: append([]string{"n2 receives from n1: hello {N:0} → writes log"}, wrongAnswer...)},
		"every step sends one more message": {a: build{wrong: 7, report: hello{}}, want: []string{
			"n1 receives from c1: ask {N:0} → sends to n2: hello {N:0}",
			"n1 receives from c1: ask {N:3} → sends to n2: hello {N:0}",
			wrongAnswer[0], wrongAnswer[1]}},
		"a timer comes first": {a: build{wrong: 7, timeout: 500 * time.Millisecond}, b: build{timeout: 600 * time.Millisecond},
			want: append([]string{"n1 starts → sets timer tick to 500ms"}, wrongAnswer...)},
		"only a timer": {a: build{timeout: 500 * time.Millisecond}, b: build{timeout: 600 * time.Millisecond},
			want: []string{"n1 starts → sets timer tick to 500ms"}},
	} {
		if got := inA(compare.Failure(c.a.run(), c.b.run(), "right")); !slices.Equal(got, c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", name, got, c.want)
		}
	}
}

// Without a view, the bytes of a write may be the only sign of a bug until much later.
func TestFailureBeginsWithTheBytesOfAWrite(t *testing.T) {
	a, b := build{wrong: 7, saved: "one"}.run(), build{saved: "two"}.run()
	i := slices.IndexFunc(a.Records, func(r portable.Record) bool { return r.Digest != "" })
	want := fmt.Sprintf("n1 receives from c1: ask {N:2} → writes state: 3 B with hash %.8s", a.Records[i].Digest)
	if got := inA(compare.Failure(a, b, "right")); len(got) != 3 || got[0] != want {
		t.Errorf("got %q, want three steps that begin with %q", got, want)
	}
}

func TestMessageFieldOfOneBuild(t *testing.T) {
	type (
		before struct{ N int }
		after  struct {
			Trace struct{ N int }
			N     int
		}
	)
	with := func(m sim.Message, wrong int) *portable.Run {
		r := build{report: hello{}, wrong: wrong}.run()
		for i := range r.Records {
			if r.Records[i].Name == (hello{}).TypeName() {
				r.Records[i].Text = sim.Summary(m)
			}
		}
		return r
	}
	for _, c := range []struct {
		a    after
		bug  int
		want string
	}{
		{after{N: 1}, 7, "n1 receives from c1: ask {N:4}"},
		{after{N: 2}, 7, "n1 receives from c1: ask {N:0}"}, // a field of both differs
		{after{N: 1}, 0, "n1 receives from c1: ask {N:0}"}, // nothing else does
	} {
		if s := compare.Runs(with(c.a, c.bug), with(before{1}, 0)).Step; s == nil || s.A.Text != c.want {
			t.Errorf("%+v: got %q, want %q", c, inA(s, nil), c.want)
		}
	}
}
