package host

import (
	"strings"
	"testing"
	"time"

	"distsim/sim"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A leader that skips the library's check has two changes under way soon.
func TestOneChangeAtATime(t *testing.T) {
	for _, unchecked := range []bool{false, true} {
		w := sim.New(sim.Config{Seed: 1, Net: sim.NetConfig{Latency: sim.Fixed(5 * time.Millisecond)}})
		defer w.Close()
		cfg := Config{Resizing: OneByOne, ResizeEvery: 2 * time.Millisecond, Archive: &Archive{}, unchecked: unchecked}
		for range 5 {
			w.AddServer(func() sim.Node { return NewServer(cfg) })
		}
		w.AddInvariant(changesInTurn())
		most := int64(0)
		w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
			if id.IsServer() && w.PeekAt(id, "role").Text == "leader" {
				most = max(most, w.PeekAt(id, "members.unapplied").Int)
			}
		}))
		w.RunUntil(sim.Time(time.Second))
		found := w.Violations()
		if got := len(found) > 0 && strings.Contains(found[0].Detail, "two unapplied membership changes"); got != unchecked {
			t.Errorf("unchecked %v: violations %v", unchecked, found)
		}
		if got := most > 1; got != unchecked {
			t.Errorf("unchecked %v: a leader's view shows up to %d unapplied changes", unchecked, most)
		}
	}
}

func TestChanges(t *testing.T) {
	entry := func(i uint64, kind pb.EntryType) *pb.Entry { return &pb.Entry{Index: &i, Type: &kind} }
	got := changes([]*pb.Entry{entry(7, pb.EntryConfChange), entry(8, pb.EntryNormal), entry(9, pb.EntryConfChangeV2)})
	if len(got) != 2 || got[0] != 7 || got[1] != 9 {
		t.Errorf("changes at %v, want 7 and 9", got)
	}
}
