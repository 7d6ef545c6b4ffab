package simtest

import (
	"strings"
	"testing"

	"distsim/checker/spec"
	"distsim/sim"
)

func TestAPassNamesAWeakWorkload(t *testing.T) {
	read, write := ask{Access: spec.Read}, func(v byte) ask { return ask{Access: spec.Write, Value: v} }
	usual := []ask{write(1), read, write(2), read}
	standard := Standard().Without("duplicate")
	standard.Judge = storm.Judge
	for _, c := range []struct {
		cfg              Config
		servers, clients int
		ops              []ask
		want             string
	}{
		{calm(), 1, 2, usual, ""},
		{calm(), 2, 2, usual, "the server n2"},
		{calm(), 1, 1, usual, "races between clients"},
		{calm(), 1, 2, []ask{write(1), write(2), write(3)}, "properties that no run exercised: linearizable"},
		{calm(), 1, 2, []ask{write(1), read, write(1), read}, "every operation was read() or write(1)"},
		{standard, 1, 2, usual, "faults that the test turns off: duplicate\n"},
	} {
		h := begunSearch(t, c.cfg, func(w *sim.World) {
			for range c.servers {
				w.AddServer(durable)
			}
			for range c.clients {
				w.AddClient(sim.Go(func(p *sim.Proc) {
					for _, op := range c.ops {
						request(p, op)
					}
				}))
			}
		})
		for seed := range uint64(10) {
			h.run(t, seedPlan(1+seed))
		}
		const noFaults = "any fault, since Config.Faults lists none; start from simtest.Standard()\n"
		if got := strings.TrimPrefix(strings.Join(h.gaps(t, true), "\n")+"\n", noFaults); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestAFailureNamesOperationsThatAreRecordedLate(t *testing.T) {
	const hint = "call p.Invoke before"
	late := Try(calm(), 1, func(w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Invoke(p.NextOp(), ask{Access: spec.Read}).OK(answer{Value: 1}) }))
	})
	contains(t, late.Report(), hint)
	if o := Try(bolt(), 1, func(w *sim.World) { serve(forgetful)(t, w) }); !o.Failed() || strings.Contains(o.Report(), hint) {
		t.Errorf("want a failure without that hint:\n%s", o.Report())
	}
}

func TestAClientThatTimesOutIsNotConcurrentWithItself(t *testing.T) {
	c := Try(bolt(), 1, func(w *sim.World) {
		w.AddServer(func() sim.Node { return grumpy{} })
		addReader(w, 1)
	}).Result.Coverage
	if c.Outcomes.Unknown != 4 || c.Overlapped != 0 {
		t.Errorf("%d of %d operations with a timeout overlap, want 0 of 4", c.Overlapped, c.Outcomes.Unknown)
	}
}
