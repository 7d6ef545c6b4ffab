package eventual_test

import (
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/nodes/client"
	"distsim/nodes/kv/eventual"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A write replaces what its client has seen, and nothing else.
func TestAWriteReplacesTheSiblingsThatItsClientHasSeen(t *testing.T) {
	c := newCluster(t, 3, eventual.Config{Resolve: eventual.Siblings{}})
	c.want(c.ask(1, put("k1", "a")), "ok")
	c.want(c.ask(2, put("k1", "b"), get("k1")), "ok", `["a" "b"]`)
	c.want(c.ask(3, remove("k1"), get("k1")), "ok", `["a" "b"]`)
	c.want(c.ask(3, get("k1"), put("k1", "c"), get("k1")), `["a" "b"]`, "ok", `["c"]`)
	c.want(c.ask(1, get("k1"), remove("k1"), get("k1")), `["c"]`, "ok", "nil")
}

// A put that is sent again through another replica is the same put.
func TestARetriedPutLeavesOneSibling(t *testing.T) {
	c := newCluster(t, 3, eventual.Config{Resolve: eventual.Siblings{}})
	asked := 0
	c.AddInvariant(sim.ObserveSends(func(_ *sim.World, _, _ sim.NodeID, m sim.Message) {
		if _, ok := m.(*eventual.Request); ok {
			asked++
		}
	}))
	c.AddClient(eventual.Client{Workload: &client.List[ops.Operation]{{ID: history.ID{Client: 1, N: 1}, Op: put("k1", "")}}}.Node)
	c.Disturb(sim.LinkRule{From: []sim.NodeID{sim.Server(1)}, To: []sim.NodeID{sim.Client(1)}, Cut: true})
	c.RunClients(sim.Time(time.Minute))
	if asked != 2 {
		t.Errorf("the put was sent %d times, want 2", asked)
	}
	c.run(time.Second)
	for at := 1; at <= 3; at++ {
		c.clients = at // c1 is the writer
		c.want(c.audit(at, 1), `["c1#1"]`)
	}
}

// However many puts there are, a key has no more siblings than there were processes: each
// replaces its own earlier value.
func TestSiblingsStayBounded(t *testing.T) {
	testlevel.Costly(t)
	c := newCluster(t, 3, eventual.Config{Resolve: eventual.Siblings{}, W: 1})
	c.Disturb(sim.LinkRule{Loss: 100_000, Duplicate: 100_000})
	most := 0
	c.AddInvariant(sim.ObserveSends(func(_ *sim.World, _, _ sim.NodeID, m sim.Message) {
		if found, ok := m.(*eventual.Found); ok {
			for _, r := range found.Rows {
				most = max(most, len(r.Versions))
			}
		}
	}))
	for range 4 {
		c.AddClient(eventual.Client{Ops: 50, Mix: eventual.Mix{Get: 1, Put: 9}, Deadline: time.Minute}.Node)
	}
	c.RunClients(sim.Time(time.Hour))
	if most < 2 || most > 4 {
		t.Errorf("a key had up to %d siblings, want 2 to 4 of as many clients", most)
	}
}
