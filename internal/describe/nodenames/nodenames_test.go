package nodenames

import (
	"testing"

	"distsim/sim"
)

func TestNamesReplaceNodesButNotTheUsersText(t *testing.T) {
	trace := &sim.Trace{NodeNames: map[sim.NodeID]string{sim.Server(1): "orders", sim.Client(3): "audit"}}
	for _, text := range []string{"2024/01/01 00:00:00 dialing n1:80", "n1 is up", "stored c3.1"} {
		trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindLog}, Text: text})
	}
	trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindInvoke}, Text: "c1#1 get(n1)"})
	for text, want := range map[string]string{
		"n1 crashes (n1 n10 | n2 c3)":         "orders crashes (orders n10 | n2 audit)",
		"c3 receives from n1: c3#1":           "audit receives from orders: c3#1",
		"nothing about c3.1.100.2 from c3.":   "nothing about c3.1.100.2 from audit.",
		"n2 logs: dialing n1:80":              "n2 logs: dialing n1:80",
		"c3 audit(a1) = [100]":                "audit calls audit(a1) = [100]",
		"n1 logs: n1 is up":                   "orders logs: n1 is up",
		"n1 logs: stored c3.1":                "orders logs: stored c3.1",
		"c1 get(n1) = 1 (via n1)":             "c1 get(n1) = 1 (via orders)",
		`c1 reads "a \" n1" (via n1); fn1 ok`: `c1 reads "a \" n1" (via orders); fn1 ok`,
	} {
		if got := Of(trace).In(text); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
	if got := Of(&sim.Trace{}).In("n1"); got != "n1" {
		t.Errorf("without names: got %s", got)
	}
}
