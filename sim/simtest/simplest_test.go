package simtest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/history"
)

// rareAnomaly has one anomaly after five restarts of its server, and another after one to four.
func rareAnomaly() system {
	starts := 0
	cfg := storm
	cfg.Chaos, cfg.Faults.Scenes = 10*storm.Chaos, true
	cfg.Judge = func([]history.Op) ([]checker.Result, error) {
		r := checker.Result{Property: "kept", Verdict: checker.Violated, Anomaly: "common loss", Detail: "the server has restarted"}
		if starts == 1 {
			r = checker.Result{Property: "kept", Verdict: checker.Holds}
		} else if starts > 5 {
			r.Anomaly = "rare loss"
		}
		return []checker.Result{r}, nil
	}
	return system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
		starts = 0
		w.AddServer(func() sim.Node { starts++; return &memory{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 30 {
				request(p, ask{})
				p.Sleep(cfg.Chaos / 30)
			}
		}))
	}}
}

// An echoing server answers each message with one to every server.
type echoing struct{}

func (echoing) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	for _, id := range env.Servers() {
		env.Send(id, echoing{})
	}
}

func init() {
	systems["with a rare anomaly"] = rareAnomaly()
	systems["echoing"] = system{cfg: Config{Seeds: 1, Chaos: storm.Chaos}, build: func(_ *testing.T, w *sim.World) {
		for range 3 {
			w.AddServer(func() sim.Node { return echoing{} })
		}
	}}
}

func TestOnlyATestOfManySeedsReportsAnotherAnomaly(t *testing.T) {
	const note = "Shrinking may have ended at another bug, since its result has another anomaly"
	s, seed := rareAnomaly(), 1
	isRare := func(o *Outcome) bool { return o.Failed() && o.Result.Findings[0].Evidence.OwnAnomaly == "rare loss" }
	for ; !isRare(Try(s.cfg, uint64(seed), func(w *sim.World) { s.build(t, w) })); seed++ {
		if seed == 200 {
			t.Fatal("no seed has the rare anomaly")
		}
	}
	several, one := fmt.Sprintf("SIM_SHRINK=100ms SIM_SEEDS=%d-300", seed), fmt.Sprint("SIM_SHRINK=100ms SIM_SEED=", seed)
	m := newModule(t)
	m.fails(t, "with a rare anomaly", several, "common loss", "1 fault", note, fmt.Sprintf("seed-%d.yaml\n", seed), "  original: ", "  shrunk:   ")
	if plans := m.plans(t); len(plans) != 2 {
		t.Errorf("got the plans %v, want the first failure's and the shrunk one", plans)
	}
	byName := newModule(t)
	byName.flags = []string{fmt.Sprintf("-test.run=InChild/seed-%d$", seed)}
	for _, output := range []string{
		newModule(t).fails(t, "with a rare anomaly", one, "rare loss", "5 faults"),
		byName.fails(t, "with a rare anomaly", several, "rare loss", "5 faults"),
	} {
		if strings.Contains(output, "common loss") {
			t.Errorf("one seed reports another failure:\n%s", output)
		}
	}
}

func TestATestReportsMessagesThatMultiply(t *testing.T) {
	testlevel.Costly(t)
	output := newModule(t).fails(t, "echoing", "", "(message-storm)", "it sends 3 messages (echoing)")
	if lines := strings.Count(output, "\n"); lines > 80 {
		t.Errorf("the report has %d lines:\n%s", lines, output)
	}
}

func TestAViolationBeforeAStormIsShrunk(t *testing.T) {
	testlevel.Costly(t)
	s := systems["echoing"]
	o := Try(s.cfg, 1, func(w *sim.World) { s.build(t, w) })
	if o.mayRerun() {
		t.Error("a storm is run again")
	}
	earlier := o.Findings[0]
	earlier.Property = "one-leader"
	o.Findings = slices.Insert(o.Findings, 0, earlier)
	if !o.mayRerun() {
		t.Error("a violation is not shrunk, because a storm follows it")
	}
}

// A touchy server is offended by the probe of the liveness check.
type touchy struct{ offended bool }

func (s *touchy) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if probes, ok := m.(bool); ok {
		s.offended = s.offended || probes
		env.Reply(env.ReplyTo(), true)
	}
}

func init() {
	call := func(p *sim.Proc, probes bool) {
		op := p.Invoke(p.NextOp(), probes)
		if _, ok := sim.Call[bool](p, sim.Server(1), probes, time.Second); ok {
			op.OK(true)
		}
	}
	cfg := Config{Seeds: 1, Chaos: time.Second, Live: &Live{Servers: 1, Bound: time.Second, Probe: func(p *sim.Proc) { call(p, true) }}}
	systems["offended by the probe"] = system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return &touchy{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 20 {
				call(p, false)
			}
		}))
		w.AddInvariant(sim.Assert("calm", func(w *sim.World, id sim.NodeID) error {
			if s, ok := w.Node(id).(*touchy); ok && s.offended {
				return errors.New("the server is offended")
			}
			return nil
		}))
	}}
}

func TestAnInvariantThatFailsAfterTheFaultPhaseNeedsNoOperations(t *testing.T) {
	newModule(t).fails(t, "offended by the probe", "SIM_SHRINK=100ms", "no faults, 1 operation)")
}
