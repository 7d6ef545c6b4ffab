package simtest

import (
	"strings"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// onlyPuts is the doubt about the client of putTo.
var onlyPuts = []string{"checker-cannot-fail"}

func checkedKV(seeds int) Config {
	return Config{Seeds: seeds, Chaos: time.Second, Judge: Linearizable(spec.KV()), Accept: append([]string{"no-faults"}, onlyPuts...), Faults: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}}
}

// putTo builds three servers without a View, and a client that puts once.
func putTo(answering bool) func(*testing.T, *sim.World) {
	return func(_ *testing.T, w *sim.World) {
		for range 3 {
			w.AddServer(func() sim.Node { return spring{answering} })
		}
		w.AddClient(sim.Go(func(p *sim.Proc) {
			put := ops.Op{Kind: ops.Put, Key: "k", Value: "v"}
			op := p.Invoke(p.NextOp(), put)
			if r, ok := sim.Call[ops.Result](p, sim.Server(1), put, time.Second); ok {
				op.OK(r)
			}
			op.Unknown("no answer")
			p.Sleep(time.Second)
		}))
	}
}

func TestCheckerNeedsASuccessfulOperation(t *testing.T) {
	m := newModule(t)
	m.fails(t, "mute", "", "no operation succeeded in 10 runs (0 failed, 10 unknown)", "operations  10 (all unknown)")
	m.fails(t, "mute with one seed", "", "no operation succeeded in 1 run")
	m.fails(t, "mute under any plan", "", "no operation succeeded in")
	m.fails(t, "without operations", "", "no operation was recorded in 10 runs")
	m.passes(t, "mute", "SIM_SEED=3", "operations  1 (1 unknown)", "note        no operation succeeded in 1 run")
	doubt := submatch(t, pageText(t, "docs/testing.md"), "(?s)### Doubts\n.*?```text\n(.*?)```")
	m.fails(t, "mute without a checker", "", "clients record operations, but no checker reads them", strings.Join(strings.Fields(doubt), " "), "ERROR (see above) after seed 1")
	m.passes(t, "mute on purpose", "", "checked     only for panics and hangs", "accepted    no-checker: ")
	if o := Try(checkedKV(1), 1, func(w *sim.World) { putTo(false)(t, w) }); o.Failed() {
		t.Errorf("Try: got %v, want a pass", o)
	}
}

func TestMissingViewIsReportedOnce(t *testing.T) {
	output := newModule(t).passes(t, "without a view", "", "operations  10 (all ok)")
	if n := strings.Count(output, "no server has a View method"); n != 1 {
		t.Errorf("got %d notes, want 1:\n%s", n, output)
	}
}

func standardKV() Config {
	cfg := Standard()
	cfg.Seeds, cfg.Judge, cfg.Accept = 50, Linearizable(spec.KV()), onlyPuts
	return cfg
}

func TestStandardReportsOnlyEffectiveFaults(t *testing.T) {
	const onlyWrites = "accepted    checker-cannot-fail: the checker could not have failed"
	output := newModule(t).passes(t, "standard", "", "faults      ", "operations  50 (", "not tested  ", "  faults that never took effect: ", onlyWrites)
	output = strings.Replace(output, onlyWrites, "", 1)
	for _, noise := range []string{"note  ", "skipped", "no effect"} {
		if strings.Contains(output, noise) {
			t.Errorf("the output has %q:\n%s", noise, output)
		}
	}
	for seed := range uint64(50) { // simctl --test reads these
		o := Try(standardKV(), seed, func(w *sim.World) { putTo(true)(t, w) })
		if lines := strings.Join(o.Result.Coverage.Lines(), "\n"); strings.Contains(lines, "View") {
			t.Errorf("seed %d:\n%s", seed, lines)
		}
	}
}

// The clients of this test are busy for a small part of the adapted fault phase.
func TestGeneratedPlansFitTheClientsBusyTime(t *testing.T) {
	space, err := standardKV().complete().space(func(w *sim.World) { putTo(true)(t, w) })
	if err != nil || space.Chaos <= 0 || space.Chaos > 2*time.Second {
		t.Errorf("faults are spread over %v (%v), want about the one second that the client takes", space.Chaos, err)
	}
}
