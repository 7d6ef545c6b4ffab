package run_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/run"
	"distsim/sim"
)

type (
	chore     struct{ Job string }
	heartbeat struct{}
	choreDue  struct{}
)

// worker sends a heartbeat every millisecond, and repeats its chore with it for some time.
type worker struct {
	until time.Duration
	job   string
}

func (n *worker) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m != (sim.Boot{}) && m != (choreDue{}) {
		return
	}
	env.Arm(choreDue{}, time.Millisecond)
	env.Send(sim.Client(1), heartbeat{})
	if n.job = ""; env.Elapsed() < n.until {
		n.job = "job7"
		env.Reached("works")
		env.Send(sim.Client(1), chore{n.job})
	}
}

func (n *worker) View(v *sim.View) { v.Text("job", n.job) }

func jobsEnd() *run.Rest {
	return &run.Rest{Bound: 20 * time.Second, Hold: 10 * time.Millisecond, Open: func(w *sim.World) error {
		if job := w.PeekAt(sim.Server(1), "job").Text; job != "" {
			return fmt.Errorf("n1 still has %s", job)
		}
		return nil
	}}
}

// worked is a run whose client is done after 5s, and whose server after the time given.
func worked(t *testing.T, until time.Duration, rest *run.Rest, opt run.Options, invariants ...sim.Invariant) *run.Result {
	t.Helper()
	s := run.System{Chaos: time.Second, Quiet: time.Minute, Build: func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &worker{until: until} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(5 * time.Second) }))
		s.World.AddInvariant(invariants...)
		s.Rest = rest
	}}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func checksRest(r *run.Result) bool {
	return slices.ContainsFunc(r.Properties, func(p run.Property) bool { return p.Name == run.RestProperty })
}

// Both the run and its extension have more records than the ring of a trace holds.
func TestComingToRestLeavesNoTrace(t *testing.T) {
	for _, opt := range []run.Options{{}, {Records: true, Fingerprint: true}} {
		got, want := worked(t, 12*time.Second, jobsEnd(), opt), worked(t, 12*time.Second, nil, opt)
		if len(got.Findings) > 0 || !checksRest(got) || got.World.PeekAt(sim.Server(1), "job").Text != "" {
			t.Fatalf("got %v of %v, want a run that has come to rest", got.Findings, got.Properties)
		}
		seen := func(r *run.Result) []any {
			return []any{r.Hash, r.Events, r.End, r.Phases, r.Coverage, r.Trace.Fingerprint, r.Trace.Checkpoints, r.Trace.Last(1 << 20)}
		}
		for i, x := range seen(got) {
			if !reflect.DeepEqual(x, seen(want)[i]) {
				t.Errorf("with records %t, part %d of the result differs from that of a run without Rest", opt.Records, i)
			}
		}
	}
}

func TestWorkThatNeverEndsStalls(t *testing.T) {
	testlevel.Costly(t)
	r := worked(t, time.Hour, jobsEnd(), run.Options{})
	const want = `comes-to-rest (liveness) violated at 25s: 20s after the faults had healed and the clients were done, n1 still has job7; n1 keeps sending run_test.chore to c1: {Job:job7}`
	if len(r.Findings) != 1 || r.Findings[0].String() != want {
		t.Fatalf("got %v, want %s", r.Findings, want)
	}
	if f := r.Findings[0]; !slices.Equal(f.Fields, []sim.Place{{Node: sim.Server(1), Field: "job"}}) || r.End != f.At || r.Phases[1].To != f.At {
		t.Errorf("got fields %v, phases %v and end %v; want the job of n1, and a run that ends with the violation", f.Fields, r.Phases, r.End)
	}
	if d := sim.Diverge(r.Trace, worked(t, time.Hour, jobsEnd(), run.Options{Records: true}).Trace); !d.Same {
		t.Errorf("a replay with records diverges: %s", d.Message)
	}
}

func TestWorkMustStayFinished(t *testing.T) {
	testlevel.Costly(t)
	rest := jobsEnd()
	open := rest.Open
	rest.Open = func(w *sim.World) error { // like a server that is still recovering
		if w.Now() < sim.Time(5*time.Second+rest.Hold/2) {
			return nil
		}
		return open(w)
	}
	if r := worked(t, time.Hour, rest, run.Options{}); len(r.Findings) != 1 {
		t.Errorf("got %v, want a violation", r.Findings)
	}
}

func violatedAt(at time.Duration) sim.Invariant {
	return sim.Assert("early", func(w *sim.World, _ sim.NodeID) error {
		if w.Now() >= sim.Time(at) {
			return fmt.Errorf("it is %v", at)
		}
		return nil
	})
}

func TestRestAndOtherViolations(t *testing.T) {
	for at, end := range map[time.Duration]time.Duration{time.Second: 5 * time.Second, 6 * time.Second: 6 * time.Second} {
		r := worked(t, time.Hour, jobsEnd(), run.Options{}, violatedAt(at))
		if len(r.Findings) != 1 || r.Findings[0].Property != "early" || checksRest(r) || time.Duration(r.End).Round(time.Second) != end {
			t.Errorf("violated at %v: got %v of %v until %v, want only that violation until %v", at, r.Findings, r.Properties, r.End, end)
		}
	}
}

func TestRestOfBusyClientsIsNotChecked(t *testing.T) {
	rest := jobsEnd()
	rest.Busy = func(*sim.World) bool { return true }
	if r := worked(t, time.Hour, rest, run.Options{}); checksRest(r) || len(r.Restless) != 1 {
		t.Errorf("got %v and %v, want no verdict, and the reason", r.Properties, r.Restless)
	}
}

func TestRepeatedMessagesAreOnlyListed(t *testing.T) {
	rest := &run.Rest{Bound: 2 * time.Second, Hold: 10 * time.Millisecond, Heartbeat: func(m sim.Message) bool { return m == heartbeat{} }}
	for want, r := range map[string]*run.Result{
		"[]": worked(t, 6*time.Second, rest, run.Options{}),
		"[{run_test.chore was repeated unchanged to the end n1 keeps": worked(t, time.Hour, rest, run.Options{}),
	} {
		if got := fmt.Sprint(r.Restless); !strings.HasPrefix(got, want) || len(r.Restless) > 1 || len(r.Findings) > 0 || r.End != sim.Time(5*time.Second) {
			t.Errorf("got %s and %v until %v, want %s and a pass until 5s", got, r.Findings, r.End, want)
		}
	}
	if r := worked(t, time.Hour, rest, run.Options{}, violatedAt(6*time.Second)); len(r.Findings) != 1 || r.End != sim.Time(6*time.Second) {
		t.Errorf("got %v until %v, want the violation at 6s", r.Findings, r.End)
	}
}

func TestMessagesThatDifferInAHiddenFieldAreNotRepeated(t *testing.T) {
	type chunk struct {
		Offset int `sim:"-"`
	}
	for stride, want := range []int{1, 0} {
		s := run.System{Chaos: time.Second, Quiet: time.Minute, Build: func(s *run.Setup) {
			s.World.AddServer(sim.Go(func(p *sim.Proc) {
				for offset := 0; ; offset += stride {
					p.Send(sim.Client(1), chunk{offset})
					p.Sleep(10 * time.Millisecond)
				}
			}))
			s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) }))
			s.Rest = &run.Rest{Bound: time.Second, Hold: 100 * time.Millisecond}
		}}
		r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Restless) != want {
			t.Errorf("with a stride of %d, got %v, want %d repeated messages", stride, r.Restless, want)
		}
	}
}

func TestOutagesAreForHuntsOnly(t *testing.T) {
	s := run.System{
		Model: faults.Model{Kinds: []faults.Kind{"filter"}, Most: time.Second}, Chaos: 5 * time.Second,
		Script:  func(uint64) []faults.Entry { return []faults.Entry{} },
		Outages: &run.Outages{Types: []string{"run_test.chore", "run_test.heartbeat"}, Timeout: 2 * time.Second},
		Build: func(s *run.Setup) {
			s.World.AddServer(func() sim.Node { return &worker{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Hour) }))
		},
	}
	for _, c := range []struct {
		seed     uint64
		thorough bool
		want     string
	}{{8, false, ""}, {9, true, ""}, {8, true, "run_test.heartbeat"}, {16, true, "run_test.chore"}} {
		r, err := s.Run(faults.Plan{Version: faults.Version, Seed: c.seed}, run.Options{Thorough: c.thorough})
		if err != nil || r.OutsideModel != nil {
			t.Fatal(err, r)
		}
		lost, lasts := "", time.Duration(0)
		for _, e := range r.Plan.Faults {
			lost, lasts = e.Fault.(faults.Filter).Type, lasts+e.For
		}
		if lost != c.want || lost != "" && lasts <= s.Outages.Timeout {
			t.Errorf("%+v: %q is lost for %v", c, lost, lasts)
		}
	}
}
