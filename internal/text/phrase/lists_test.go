package phrase

import (
	"testing"

	"distsim/sim"
)

func TestListsAndMessages(t *testing.T) {
	nodes := []sim.NodeID{sim.Server(1), sim.Server(2), sim.Client(1)}
	for want, got := range map[string]string{
		"n1,n2,c1":      JoinNodes(nodes, ","),
		"n1, n2 and c1": AndNodes(nodes),

		"":                                      Erased(nil),
		"the crash erased a, and b":             Erased([]string{"a", "b"}),
		"the crash erased a, and b, and 2 more": Erased([]string{"a", "b", "c", "d"}),

		"Reply":          TypeName("kv.Reply[kv.Value]"),
		"Entry":          TypeName("[]raft.Entry"),
		"Ping":           WithFields("Ping", "{}"),
		"Append{Term:2}": WithFields("Append", "{Term:2}"),
		"Vote{term 2}":   WithFields("Vote", "term 2"),
		"term":           LastName("raft.state.term"),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
