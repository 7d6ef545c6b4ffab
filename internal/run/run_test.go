package run_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const ms = time.Millisecond

// counter counts what it is asked, and a crash sets it back.
type counter struct{ n int64 }

type next struct{}

func (c *counter) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, ok := m.(next); ok {
		c.n++
		env.Reply(env.ReplyTo(), c.n)
	}
}

func (c *counter) View(v *sim.View) { v.Int("count", c.n) }

func (c *counter) Canonical(v *sim.View) { c.View(v) }

// ask counts on once, and records it.
func ask(p *sim.Proc, timeout time.Duration) {
	op := p.Invoke(p.NextOp(), ops.Op{Kind: ops.Get, Key: "n"})
	if n, ok := sim.Call[int64](p, sim.Server(1), next{}, timeout); ok {
		op.OK(n)
	} else {
		op.Unknown("no answer")
	}
}

// forgets says that an answer was not more than the one before.
func forgets(h []history.Op) ([]checker.Result, error) {
	r := checker.Result{Property: "counts-up", Verdict: checker.Holds}
	last := int64(0)
	for _, op := range h {
		n, ok := op.Output.(int64)
		if ok && n <= last {
			r.Verdict, r.Detail, r.Ops = checker.Violated, fmt.Sprintf("%d after %d", n, last), []history.Op{op}
		}
		last = max(last, n)
	}
	return []checker.Result{r}, nil
}

// counting is a system that keeps two of its promises as long as nothing crashes: it counts
// up, and up to nine.
func counting() *run.System {
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(ms)}},
		Build: func(s *run.Setup) {
			w := s.World
			w.AddServer(func() sim.Node { return &counter{} })
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for range 20 {
					ask(p, 10*ms)
					p.Sleep(8 * ms)
				}
			}))
			w.AddInvariant(sim.Assert("small", func(w *sim.World, n sim.NodeID) error {
				if f, ok := w.ViewOf(n).Get("count"); ok && f.Int > 9 {
					return fmt.Errorf("it counts to %d", f.Int)
				}
				return nil
			}))
			s.Judge = func() ([]checker.Result, error) { return forgets(w.History()) }
			s.Probe = func(patience time.Duration) sim.NodeID {
				return w.AddClient(sim.Go(func(p *sim.Proc) { ask(p, patience) }))
			}
			s.Measures = func() []run.Measured { return []run.Measured{{Name: "asked", Unit: run.OfCount, Value: new(int64)}} }
			s.Asks, s.Askers = 20, 1
		},
		Model: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Most: time.Second},
		Chaos: time.Second, Quiet: time.Second,
		Progress: &run.Progress{Core: faults.AnyOf(1), Bound: 100 * ms},
		Declared: []run.Declared{{Property: "small", Promise: run.Always}},
	}
}

func plan(entries ...faults.Entry) faults.Plan {
	return faults.Plan{Version: faults.Version, Seed: 1, Faults: append([]faults.Entry{}, entries...)}
}

func crash(at, lasts time.Duration) faults.Entry {
	return faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(at), For: lasts}
}

func mustRun(t *testing.T, s *run.System, p faults.Plan, opt run.Options) *run.Result {
	t.Helper()
	r, err := s.Run(p, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// verdicts is what became of each property, in order.
func verdicts(r *run.Result) string {
	s := ""
	for _, p := range r.Properties {
		s += p.Name + " " + p.Verdict.String() + ", "
	}
	return s
}

func TestResult(t *testing.T) {
	r := mustRun(t, counting(), plan(crash(55*ms, 5*ms), crash(2*time.Second, ms)), run.Options{})
	if got, want := verdicts(r), "small violated, counts-up violated, progress holds, "; got != want {
		t.Errorf("properties: %s want %s", got, want)
	}
	if yes, decided := run.AsDeclared(r.Properties); yes || !decided {
		t.Errorf("as declared: %t, decided %t; want not: counts-up must hold", yes, decided)
	}
	if len(r.Findings) != 2 || r.Findings[0].Property != "small" || len(r.Findings[1].Ops) != 1 || r.Findings[1].Nodes[0] != sim.Client(1) {
		t.Errorf("findings: %v", r.Findings)
	}
	if f := r.Findings[1]; f.At != sim.Time(f.Ops[0].ReturnedAt) || f.Seq != f.Ops[0].Returned {
		t.Errorf("%v, record %d: want the answer of %v", f, f.Seq, f.Ops[0])
	}
	if len(r.Phases) != 3 || r.Liveness == nil || !r.Liveness.Answered || len(r.Measures) != 1 || r.CutShort != nil {
		t.Errorf("phases %v, liveness %+v, measures %v, cut short %v", r.Phases, r.Liveness, r.Measures, r.CutShort)
	}
	if len(r.Unapplied) != 1 || r.Unapplied[0].Index != 1 || r.OutsideModel != nil {
		t.Errorf("not applied: %v, outside the model: %v; want the second crash alone", r.Unapplied, r.OutsideModel)
	}
	again := mustRun(t, counting(), r.Plan, run.Options{World: r.World, Records: true})
	if again.Hash != r.Hash || len(again.Trace.Records()) == 0 {
		t.Errorf("in the same world, with records, the hash is %x, was %x", again.Hash, r.Hash)
	}
}

func TestPlansOutsideTheModel(t *testing.T) {
	cut := faults.Entry{Fault: faults.Isolate{Target: faults.On(sim.Server(1))}, At: 1, For: ms}
	if r := mustRun(t, counting(), plan(cut), run.Options{}); r.OutsideModel == nil {
		t.Error("an isolate is inside a model of crashes")
	}
	if _, err := counting().Run(plan(faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}}), run.Options{}); err == nil {
		t.Error("a crash of a server that there is not is no error")
	}
	s := counting()
	s.Accepts = func(*faults.Plan) error { return errors.New("not today") }
	if _, err := s.Run(plan(), run.Options{}); err == nil {
		t.Error("a plan runs that is not accepted")
	}
}

// With one property that matters a run ends when it is violated, and judges nothing else.
func TestOnePropertyMatters(t *testing.T) {
	whole := mustRun(t, counting(), plan(crash(55*ms, 5*ms)), run.Options{})
	for property, want := range map[string]struct {
		verdicts string
		phases   int
	}{
		"small":     {"small violated, ", 1},
		"counts-up": {"counts-up violated, ", 2}, // no core phase
		"progress":  {"progress holds, ", 3},
	} {
		r := mustRun(t, counting(), plan(crash(55*ms, 5*ms)), run.Options{Property: property})
		if got := verdicts(r); got != want.verdicts || len(r.Phases) != want.phases {
			t.Errorf("%s: %s after %d phases, want %+v", property, got, len(r.Phases), want)
		}
		if property == "small" && r.End != whole.Findings[0].At {
			t.Errorf("the run ends at %v, and the violation was at %v", r.End, whole.Findings[0].At)
		}
	}
}

func TestLimits(t *testing.T) {
	r := mustRun(t, counting(), plan(), run.Options{MaxRecords: 50})
	if !r.Limited || r.Trace.Len > 60 || r.CutShort == nil || r.Verdict() != checker.Unknown {
		t.Errorf("limited %t, %d records, cut short %v, %v", r.Limited, r.Trace.Len, r.CutShort, r.Verdict())
	}
	if r := mustRun(t, counting(), plan(), run.Options{MinChaos: 700 * ms}); r.Phases[0].To != sim.Time(700*ms) {
		t.Errorf("chaos ends at %v, want 700ms", r.Phases[0].To)
	}
	slow := counting()
	slow.World.Net.Latency = sim.Fixed(30 * ms)
	for bound, want := range map[time.Duration]bool{0: true, 20 * ms: false} {
		if r := mustRun(t, slow, plan(), run.Options{Bound: bound, Property: "progress"}); r.Liveness.Answered != want || r.Liveness.Stalled == want {
			t.Errorf("with the bound %v: %+v, want answered %t", bound, r.Liveness, want)
		}
	}
}

// lose is a Chooser that loses every request but those that an override has decided about.
type lose struct{}

func (lose) Choose(id sim.Identity, _ sim.Outcomes, drawn int64) int64 {
	if id.Subject == sim.OfMessage && id.Purpose == sim.ForLoss && id.Node.IsClient() {
		return 1
	}
	return drawn
}

func TestChooserBelowTheOverrides(t *testing.T) {
	p := plan()
	r := mustRun(t, counting(), p, run.Options{Chooser: lose{}})
	if r.History.OK != 0 {
		t.Errorf("%d requests are answered, want none: all are lost", r.History.OK)
	}
	first := sim.Identity{Subject: sim.OfMessage, Node: sim.Client(1), Peer: sim.Server(1), Name: "run_test.next", K: 1, Purpose: sim.ForLoss}
	p.Overrides = []faults.Override{{ID: first, Kind: sim.Chance}}
	if r := mustRun(t, counting(), p, run.Options{Chooser: lose{}}); r.History.OK != 1 {
		t.Errorf("%d requests are answered, want the one that the plan lets through; %v", r.History.OK, r.Unapplied)
	}
}

// What the clients asked, as a list to edit.
func TestListOperations(t *testing.T) {
	p := plan()
	p.Expect = &faults.Expect{Verdict: "holds"}
	r := mustRun(t, counting(), p, run.Options{ListOperations: true})
	if calls := r.Plan.Workload.Calls; len(calls) != 20 || calls[19].ID != (history.ID{Client: 1, N: 20}) {
		t.Errorf("%d operations are listed, want the 20 of c1: %v", len(calls), calls)
	}
	if r.Plan.Expect != nil {
		t.Errorf("the plan of another run expects %v", r.Plan.Expect)
	}
	p.Quotas = []faults.Quota{{Client: 1, Ops: 3}}
	r = mustRun(t, counting(), p, run.Options{ListOperations: true})
	if r.Plan.Quotas != nil || len(r.Plan.Workload.Calls) != 3 {
		t.Errorf("%d operations and quotas %v, want the 3 that c1 was to ask, and no quota beside a list", len(r.Plan.Workload.Calls), r.Plan.Quotas)
	}
}

// A measure may panic on what a run has left, and records are up to the options.
func TestPanicOfAMeasure(t *testing.T) {
	s := counting()
	s.World.Records = true
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Measures = func() []run.Measured { panic("nothing to measure") }
	}
	r := mustRun(t, s, plan(), run.Options{})
	if got := r.Findings[len(r.Findings)-1]; got.Property != "panic" || got.Detail != "nothing to measure" || len(r.Trace.Records()) > 0 {
		t.Errorf("got %v with %d records, want the panic and no records", got, len(r.Trace.Records()))
	}
}

// A run that does not repeat itself is told from one that does.
func TestRepeat(t *testing.T) {
	pause := 8 * ms
	s := counting()
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(pause) }))
	}
	again := func(opt run.Options) (*run.Result, error) { return s.Run(plan(), opt) }
	first := mustRun(t, s, plan(), run.Options{})
	if _, d, err := run.Repeat(first, again); err != nil || !d.Same {
		t.Errorf("the same run differs: %v, %v", d, err)
	}
	restless := func(opt run.Options) (*run.Result, error) { pause += ms; return again(opt) }
	if _, d, err := run.Repeat(first, restless); err != nil || d.Same || d.A == nil {
		t.Errorf("another run is the same, or no record is named: %+v, %v", d, err)
	}
}
