package delve

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/explain/counterfactual"
	"distsim/internal/guests"
	"distsim/sim"
)

// n1 stands for a Go guest, and n2 for a native program.
func TestOnlyGoGuestsAreDebugged(t *testing.T) {
	r := exchange(t, nil, false)
	r.Guests = guests.Kinds{Go: true, Native: true}
	r.GoGuests = []sim.NodeID{sim.Server(1)}
	ofGo, native := last(r, sim.KindDeliver, sim.Server(1)), last(r, sim.KindDeliver, sim.Server(2))
	t.Setenv("PATH", "")
	for record, want := range map[uint64]string{
		native:                    "n2 is no Go guest",
		last(r, sim.KindPhase, 0): "belongs to no node",
		r.Trace.Len + 1:           "the run ends at",
		ofGo:                      "dlv is not in PATH",
	} {
		if got := fmt.Sprint(CheckGuest(r, record)); !strings.Contains(got, want) {
			t.Errorf("record %d: %s, want %s", record, got, want)
		}
	}
	why := &counterfactual.Explanation{Unusual: &counterfactual.Unusual{Steps: []counterfactual.UnusualStep{{Record: native}, {Record: ofGo}}}}
	if got := Explained(r, why); got != ofGo {
		t.Errorf("the chosen record is %d, want %d", got, ofGo)
	}
}
