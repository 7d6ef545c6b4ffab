package compare_test

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/compare"
	"distsim/internal/describe/portable"
	"distsim/sim"
)

type (
	ask    struct{ N int }
	answer struct{ N int }
)

func (ask) TypeName() string    { return "toy/toy.ask" }
func (answer) TypeName() string { return "toy/toy.answer" }

// server counts questions, and has the bug that a test is about.
type server struct {
	asked int
	bug   func(env *sim.Env, s *server)
	extra bool // a field that other builds lack
}

func (s *server) View(v *sim.View) {
	if s.extra {
		v.Int("extra", int64(s.asked))
	}
	v.Int("toy.asked", int64(s.asked))
}

func (s *server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	a, ok := m.(ask)
	if !ok {
		return
	}
	s.asked++
	if s.bug != nil && s.asked == 3 {
		s.bug(env, s)
	}
	env.Reply(env.ReplyTo(), answer{a.N + s.asked})
}

// run lets a client ask five times.
func run(seed uint64, s server, fault func(*sim.World)) *portable.Run {
	w := sim.New(sim.Config{Seed: seed, Records: true, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}})
	w.AddServer(func() sim.Node { return new(s) })
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for i := range 5 {
			o := p.Invoke(p.NextOp(), i)
			if a, ok := sim.Call[answer](p, sim.Server(1), ask{i}, 20*time.Millisecond); ok {
				o.OK(a.N)
			} else {
				o.Unknown("no answer")
			}
		}
	}))
	if fault != nil {
		w.At(sim.Time(12*time.Millisecond), fault)
	}
	w.RunUntil(sim.Time(time.Second))
	w.Close()
	return portable.Of(portable.Header{Scenario: "toy", Seed: seed, Build: "b", End: w.Now()}, w.Trace(), w.History(), nil)
}

func TestWritesThatDifferOnlyInTheirBytes(t *testing.T) {
	writing := func(data string) *portable.Run {
		return run(1, server{bug: func(env *sim.Env, _ *server) { _ = env.File("state").Append([]byte(data)) }}, nil)
	}
	a, b := writing("vote n1"), writing("vote n2")
	s := compare.Runs(a, b).Step
	if s == nil || s.A.Then == s.B.Then || !strings.HasPrefix(s.A.Then, "writes state: 7 B with hash ") {
		t.Fatalf("want the step that writes:\n%s", told(t, compare.Runs(a, b), 0))
	}
	if r := compare.Runs(a, writing("vote n1")); !r.Equal || r.Step != nil {
		t.Errorf("equal writes differ: %+v", r)
	}
	for i := range b.Records {
		b.Records[i].Digest = ""
	}
	if s := compare.Runs(a, b).Step; s != nil {
		t.Errorf("a run without digests differs in %+v", s)
	}
}

func TestEqualRuns(t *testing.T) {
	r := compare.Runs(run(1, server{}, nil), run(1, server{}, nil))
	if !r.Equal || r.Record != nil || r.Step != nil || told(t, r, 80) != "" {
		t.Errorf("%+v\n%s", r, told(t, r, 80))
	}
}

// Other latencies change instants, and no step.
func TestOnlyInstantsDiffer(t *testing.T) {
	r := compare.Runs(run(1, server{}, nil), run(2, server{}, nil))
	if r.Equal || r.Record == nil || r.Step != nil || len(r.Asked) != 1 || r.Asked[0] != (compare.Change{What: "seed", A: "1", B: "2"}) {
		t.Errorf("%+v", r)
	}
	if text := told(t, r, 80); !strings.Contains(text, "first record that differs, in a random choice") {
		t.Error(text)
	}
}

// A step that makes something else of the same is found by the view that it changed.
func TestStepWithAnotherView(t *testing.T) {
	b := run(1, server{bug: func(_ *sim.Env, s *server) { s.asked = 7 }}, nil)
	r := compare.Runs(run(1, server{}, nil), b)
	p := r.Step
	if p == nil || p.A.Then != "asked 3" || p.B.Then != "asked 7" || p.A.Text != "n1 receives from c1: ask {N:2}" || !strings.Contains(p.Why, "n1 took the same steps") {
		t.Fatalf("%+v", p)
	}
	if len(r.Later.Operations) != 3 || len(r.Later.Views) != 1 || r.Later.Views[0].Fields[0] != (compare.Change{What: "toy.asked", A: "5", B: "9"}) {
		t.Errorf("%+v", r.Later)
	}
}

// Or by what it does besides.
func TestStepWithOtherEffects(t *testing.T) {
	b := run(1, server{bug: func(env *sim.Env, _ *server) { env.Send(sim.Server(1), answer{0}) }}, nil)
	p := compare.Runs(run(1, server{}, nil), b).Step
	if p == nil || p.Only != "B" && p.Only != "A" || p.A.Then != "sends to c1: answer {N:5}" || p.B.Then != "sends to itself: answer {N:0}" {
		t.Errorf("%+v %+v %+v", p, p.A, p.B)
	}
}

// A message that is cut off in one run is what the other run's step rests on.
func TestFateOfAMessage(t *testing.T) {
	r := compare.Runs(run(1, server{}, nil), run(1, server{}, func(w *sim.World) { w.Crash(sim.Server(1), sim.LoseAll) }))
	if r.Step == nil || r.Step.B == nil || r.Step.B.Text != "n1 crashes" || r.Step.Only != "B" {
		t.Fatalf("%+v", r.Step)
	}
	if m := r.Later.Messages; len(m) != 1 || m[0].What != "down" || m[0].A != "0" {
		t.Errorf("%+v", m)
	}
}

// Builds may show more of themselves than others do.
func TestFieldsOfOneBuild(t *testing.T) {
	r := compare.Runs(run(1, server{}, nil), run(1, server{extra: true}, nil))
	if r.Step != nil || len(r.Later.Views) > 0 {
		t.Errorf("%+v", r)
	}
}

// Lines are cut where they matter least.
func TestWidth(t *testing.T) {
	e := compare.Event{Text: "n1 receives " + strings.Repeat("words ", 30), Then: "role leader"}
	if line := e.Line("A", 80); len([]rune(line)) > 80 || !strings.HasSuffix(line, "… → role leader") {
		t.Error(line)
	}
	r := compare.Runs(run(1, server{}, nil), run(3, server{bug: func(_ *sim.Env, s *server) { s.asked = 7 }}, nil))
	lines := strings.Split(told(t, r, 60), "\n")
	for _, line := range lines {
		if len([]rune(line)) > 60 {
			t.Error(line)
		}
	}
}

func told(t *testing.T, r *compare.Report, width int) string {
	t.Helper()
	var b strings.Builder
	if err := r.WriteText(&b, width); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestNativeRunsThatDifferDoNotBlameTheCode(t *testing.T) {
	a, b := run(1, server{}, nil), run(2, server{}, nil)
	for build, want := range map[string]string{"x": "not deterministic", "x-native": "depend on the processor"} {
		a.Header.Build = build
		b.Header = a.Header
		if got := told(t, compare.Runs(a, b), 200); !strings.Contains(got, want) {
			t.Errorf("build %s: got %q, want %q", build, got, want)
		}
	}
}
