package causal

import (
	"testing"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

var n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)

// story is a run of three replicas whose clients ask what a list says.
type story struct {
	testing.TB
	*sim.World
	list client.List[ops.Op]
}

func begin(t *testing.T, cfg Config) *story {
	s := &story{TB: t, World: sim.New(sim.Config{
		Net:         sim.NetConfig{Latency: sim.Fixed(time.Millisecond)},
		Disk:        sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)},
		FreezeCheck: true,
	})}
	t.Cleanup(s.Close)
	for range 3 {
		s.AddServer(cfg.Server)
		s.AddClient(Client{Workload: &s.list}.Node)
	}
	return s
}

// ask lets a client ask its next operation at an instant.
func (s *story) ask(c int, at time.Duration, kind ops.Kind, key string) {
	n := 1
	for _, op := range s.list {
		if op.ID.Client == c {
			n++
		}
	}
	s.list = append(s.list, client.Planned[ops.Op]{ID: history.ID{Client: c, N: n}, Op: ops.Op{Kind: kind, Key: key}, At: at})
}

// cut cuts the links between groups of replicas for a while.
func (s *story) cut(from, to time.Duration, groups ...[]sim.NodeID) {
	s.At(sim.Time(from), func(w *sim.World) {
		end := w.Disturb(sim.LinkRule{Groups: groups, Cut: true})
		w.At(sim.Time(to), func(*sim.World) { end() })
	})
}

// end runs the story and compares what a client was answered.
func (s *story) end(c int, want ...any) {
	s.Helper()
	s.RunUntil(sim.Time(10 * time.Second))
	simtest.History(s, s.World).By(sim.Client(c)).WantOutputs(want...)
	if err := converged(s.World); err != nil {
		s.Error(err)
	}
}

var (
	ok     = ops.Result{OK: true}
	absent = ops.Result{}
)

func value(name string) ops.Result { return ops.Result{Value: name, Found: true} }

// c2 answers the question of c1. n3 hears the answer and not the question.
func TestAnAnswerWaitsForItsQuestion(t *testing.T) {
	for _, c := range []struct {
		apply Apply
		want  []any
	}{
		{InOrder, []any{absent, absent, value("c2#2"), value("c1#1")}},
		{OnArrival, []any{value("c2#2"), absent, value("c2#2"), value("c1#1")}},
	} {
		s := begin(t, Config{Apply: c.apply, Exchange: time.Second})
		s.cut(0, 500*time.Millisecond, []sim.NodeID{n1}, []sim.NodeID{n3})
		s.ask(1, 100*time.Millisecond, ops.Put, "question")
		s.ask(2, 200*time.Millisecond, ops.Get, "question")
		s.ask(2, 0, ops.Put, "answer")
		s.ask(3, 300*time.Millisecond, ops.Get, "answer")
		s.ask(3, 0, ops.Get, "question")
		s.ask(3, 5*time.Second, ops.Get, "answer")
		s.ask(3, 0, ops.Get, "question")
		s.end(3, c.want...)
	}
}

// Without any link between them, all replicas accept writes, and later agree on the last one.
func TestReplicasServeAlone(t *testing.T) {
	s := begin(t, Config{})
	s.cut(0, time.Second, []sim.NodeID{n1}, []sim.NodeID{n2}, []sim.NodeID{n3})
	for c := 1; c <= 3; c++ {
		s.ask(c, 100*time.Millisecond, ops.Put, "k")
		s.ask(c, 0, ops.Get, "k")
		s.ask(c, 3*time.Second, ops.Get, "k")
	}
	s.end(1, ok, value("c1#1"), value("c3#1"))
	s.end(2, ok, value("c2#1"), value("c3#1"))
	s.end(3, ok, value("c3#1"), value("c3#1"))
}

// n1 accepts a write, and nothing it says is heard. c1 repeats the write at n2, where c2 then
// overwrites it. The first copy changes nothing when n1 comes back.
func TestAWriteRepeatedAtAnotherReplicaCountsOnce(t *testing.T) {
	s := begin(t, Config{})
	s.ask(1, time.Second, ops.Put, "k")
	s.ask(2, 2*time.Second, ops.Get, "k")
	s.ask(2, 0, ops.Put, "k")
	s.ask(2, 5*time.Second, ops.Get, "k")
	s.At(sim.Time(1003*time.Millisecond), func(w *sim.World) { // the time is asked for, the write on its way
		end := w.Disturb(sim.LinkRule{From: []sim.NodeID{n1}, Cut: true})
		w.At(sim.Time(3*time.Second), func(*sim.World) { end() })
	})
	s.end(2, value("c1#1"), ok, value("c2#2"))
	if got := s.Node(n3).(*Server).applied; got.Of(n1) != 1 || got.Of(n2) != 2 {
		t.Errorf("n3 has applied %v, want the write of c1 from n1 and from n2", got)
	}
	if order := resolvedOrder(s.World); len(order) != 2 {
		t.Errorf("the writes are %v, want two", order)
	}
}

// n1 crashes after it has acknowledged a write that no other replica has heard of.
func TestARestartedReplicaGoesOnNumbering(t *testing.T) {
	s := begin(t, Config{})
	s.cut(0, 3*time.Second, []sim.NodeID{n1}, []sim.NodeID{n2, n3})
	s.ask(1, time.Second, ops.Put, "a")
	s.ask(1, 2*time.Second, ops.Put, "b")
	s.ask(3, 5*time.Second, ops.Get, "a")
	s.ask(3, 0, ops.Get, "b")
	s.At(sim.Time(1500*time.Millisecond), func(w *sim.World) { w.Crash(n1, sim.LoseAll) })
	s.At(sim.Time(1600*time.Millisecond), func(w *sim.World) { w.Restart(n1) })
	s.end(3, value("c1#1"), value("c1#2"))
}

// n2 lacks the write of c1, which has moved there from n1, and refuses until it has it.
func TestAClientTakesItsPastToTheNextReplica(t *testing.T) {
	s := begin(t, Config{})
	s.cut(0, 4*time.Second, []sim.NodeID{n1}, []sim.NodeID{n2, n3})
	s.ask(1, time.Second, ops.Put, "k")
	s.ask(1, 2*time.Second, ops.Get, "k")
	s.ask(1, 5*time.Second, ops.Get, "k")
	s.ask(1, 0, ops.Delete, "k")
	s.ask(1, 0, ops.Get, "k")
	s.At(sim.Time(1500*time.Millisecond), func(w *sim.World) { w.Pause(n1) })
	s.At(sim.Time(4*time.Second), func(w *sim.World) { w.Resume(n1) })
	s.end(1, ok, value("c1#1"), value("c1#1"), ok, absent)
}
