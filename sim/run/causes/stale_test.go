package causes

import (
	"testing"
	"time"

	"distsim/sim"
)

type (
	ballot struct {
		N  int
		By sim.NodeID
	}
	accept struct {
		Slot   int
		Ballot ballot
	}
	acceptor struct{}
)

func (acceptor) Step(*sim.Env, sim.NodeID, sim.Message) {}

func TestStaleStep(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	for name, c := range map[string]struct {
		second  accept
		changes bool
		stale   bool
	}{
		"lower":        {accept{1, ballot{9, n2}}, true, true},
		"lower server": {accept{1, ballot{10, n1}}, true, true},
		"refused":      {accept{1, ballot{9, n2}}, false, false},
		"equal":        {accept{1, ballot{10, n2}}, true, false},
		"higher":       {accept{1, ballot{11, n1}}, true, false},
		"other slot":   {accept{2, ballot{9, n2}}, true, false},
	} {
		w := sim.New(sim.Config{Records: true})
		w.AddServer(func() sim.Node { return acceptor{} })
		w.AddServer(sim.Go(func(p *sim.Proc) {
			p.Send(n1, accept{1, ballot{10, n2}})
			p.Sleep(time.Second)
			p.Send(n1, c.second)
		}))
		w.RunUntil(sim.Time(time.Minute))
		w.Close()
		record, note := staleStep(w.Trace(), func(seq uint64) bool { return c.changes || w.Trace().At(seq).At == 0 })
		if (record != 0) != c.stale || c.stale && note != "it had acted on the higher Ballot {N:10 By:n2} from n2 at 0.000s" {
			t.Errorf("%s: got record %d and %q", name, record, note)
		}
	}
}
