package page

import (
	"fmt"
	"testing"

	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

func TestOnlyNamedOperationsAreBlamed(t *testing.T) {
	all := []history.Op{{ID: history.ID{Client: 1, N: 1}}, {ID: history.ID{Client: 1, N: 12}}, {ID: history.ID{Client: 2, N: 1}}}
	for _, c := range []struct {
		finding run.Finding
		want    string
	}{
		{run.Finding{Violation: sim.Violation{Detail: "n4 accepts a write to l1 by c1 with token 15 after one by c2 with token 21"}}, "[]"},
		{run.Finding{Violation: sim.Violation{Detail: `n3 discarded x = "c1#1" (c1#12)`}}, "[c1#12]"},
		{run.Finding{Violation: sim.Violation{Detail: "cannot parse c1#1", Stack: "goroutine 1"}}, "[]"},
		{run.Finding{Violation: sim.Violation{Detail: "c1#1"}, Ops: all[2:]}, "[c2#1]"},
	} {
		var got []history.ID
		for _, op := range namedOperations(&c.finding, all) {
			got = append(got, op.ID)
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("%q: got %v, want %s", c.finding.Detail, got, c.want)
		}
	}
}
