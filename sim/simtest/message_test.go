package simtest

import (
	"strings"
	"testing"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/history/ops"
)

func TestReportCutsALongResult(t *testing.T) {
	ids := make([]int, 5000)
	for i := range ids {
		ids[i] = i
	}
	o := Try(Config{Judge: service.UniqueIDs}, 1, func(w *sim.World) {
		w.AddServer(func() sim.Node { return spring{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			p.Invoke(p.NextOp(), ops.NextID{}).OK(ids)
			p.Invoke(p.NextOp(), ops.NextID{}).OK([]int{7})
		}))
	})
	report := o.Report()
	if !strings.Contains(report, "c1#1 next_id() -> [0 1 2 ") || !strings.Contains(report, "c1#2 next_id() -> [7]  0.0") {
		t.Fatalf("the report lacks an operation, or pads the short one:\n%s", report)
	}
	for line := range strings.Lines(report) {
		if len(line) > 2*longestEvidence {
			t.Errorf("a line has %d bytes: %.100s", len(line), line)
		}
	}
}
