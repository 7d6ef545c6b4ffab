package events

import (
	"fmt"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

const seeds = 40

// rough cuts, delays and crashes servers, and loses and duplicates messages.
var rough = simtest.Config{
	Seeds: seeds,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond), Loss: 20_000, Duplicate: 20_000},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(2 * time.Millisecond)},
	Faults: faults.Model{Kinds: []faults.Kind{"partition", "isolate", "crash", "pause"}, MaxDown: 1,
		Least: 200 * time.Millisecond, Most: 800 * time.Millisecond},
	Chaos: 3 * time.Second,
	Judge: simtest.Linearizable(spec.Events()),
	Check: simtest.ClientsDone,
}

// drawn is a group of three servers and three clients.
func drawn(server func() sim.Node) func(w *sim.World) { return sized(3, server) }

func sized(servers int, server func() sim.Node) func(w *sim.World) {
	return func(w *sim.World) {
		w.AddInvariant(Invariants()...)
		for range servers {
			w.AddServer(server)
		}
		for range 3 {
			w.AddClient(Client{Ops: 40, Streams: 2, timeout: 100 * time.Millisecond, deadline: 400 * time.Millisecond,
				Think: sim.Uniform(0, 100*time.Millisecond)}.Node)
		}
	}
}

func TestTheStoreIsLinearizable(t *testing.T) {
	var total history.Counts
	repeated, waited, resumed := 0, 0, 0
	cfg := rough
	cfg.Check = func(w *sim.World) error {
		n := history.Count(w.History())
		total.OK, total.Unknown = total.OK+n.OK, total.Unknown+n.Unknown
		repeated, waited = repeated+w.Reached()["repeated append"], waited+w.Reached()["subscription waits"]
		resumed += w.Reached()["segments found"]
		return simtest.ClientsDone(w)
	}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { drawn(New(raft.Config{}))(w) })
	t.Logf("%d operations answered, %d unknown; %d appends repeated, %d subscriptions waited, %d restarts found segments",
		total.OK, total.Unknown, repeated, waited, resumed)
	if total.Unknown == 0 || repeated == 0 || waited == 0 || resumed == 0 {
		t.Error("the sweep is too calm")
	}
}

// A single server confirms its leadership at once, within the call that asks for it.
func TestGroupsOfAnySizeServe(t *testing.T) {
	calm := rough
	calm.Faults = faults.Model{}
	for n := 1; n <= 5; n++ {
		o := simtest.Try(calm, uint64(n), sized(n, New(raft.Config{})))
		if count := history.Count(o.World.History()); o.Failed() || count.OK < 110 {
			t.Errorf("%d servers: %v; %+v", n, o, count)
		}
	}
}

// local answers every read from its own store, without asking whether it still leads.
type local struct{ *Server }

func (s local) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if r, ok := m.(*Request); ok && r.Op.Kind != ops.AppendEvents {
		env.Reply(env.ReplyTo(), &Reply{Answer: s.store.Read(r.Op)})
		return
	}
	s.Server.Step(env, from, m)
}

func TestAServerThatReadsLocallyIsNoticed(t *testing.T) {
	mutant := func() sim.Node { return local{New(raft.Config{})().(*Server)} }
	found := 0
	for seed := uint64(1); seed <= 10; seed++ {
		o := simtest.Try(rough, seed, drawn(mutant))
		if o.Failed() && o.Findings[0].Property == "linearizable" && o.Findings[0].Verdict == checker.Violated {
			found++
		}
	}
	t.Logf("%d of 10 seeds show stale reads", found)
	if found == 0 {
		t.Error("no seed shows a stale read")
	}
}

func TestTheSameSeedGivesTheSameRun(t *testing.T) {
	build := drawn(New(raft.Config{}))
	for seed := uint64(1); seed <= 3; seed++ {
		if a, b := simtest.Try(rough, seed, build), simtest.Try(rough, seed, build); a.Hash() != b.Hash() {
			t.Errorf("seed %d: trace hashes %x and %x", seed, a.Hash(), b.Hash())
		}
	}
}

// tell runs three servers and one client for each script, on a network without faults.
func tell(t *testing.T, scripts ...func(p *sim.Proc, s *Session)) *sim.World {
	t.Helper()
	w := sim.New(sim.Config{Seed: 1, FreezeCheck: true, Invariants: Invariants(),
		Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}})
	t.Cleanup(w.Close)
	for range 3 {
		w.AddServer(New(raft.Config{}))
	}
	for _, script := range scripts {
		w.AddClient(func() sim.Node {
			return sim.NewProc(func(p *sim.Proc) {
				p.Sleep(time.Second) // there is a leader then
				script(p, Open(p))
			})
		})
	}
	w.RunClients(sim.Time(time.Minute))
	if !w.ClientsDone() || len(w.Violations()) > 0 {
		t.Fatalf("clients done: %v; violations: %v", w.ClientsDone(), w.Violations())
	}
	return w
}

// A subscription is answered when an event is appended, and without one when its wait is over.
func TestASubscriptionWaitsForAnEvent(t *testing.T) {
	var took []time.Duration
	var got []ops.Event
	tell(t, func(p *sim.Proc, s *Session) {
		for next := int64(1); len(took) < 3; next = int64(len(got)) + 1 {
			begun := p.Elapsed()
			answer, _ := s.ReadAll(next, 0, 400*time.Millisecond)
			took, got = append(took, (p.Elapsed()-begun).Round(100*time.Millisecond)), append(got, answer.Events...)
		}
	}, func(p *sim.Proc, s *Session) {
		p.Sleep(200 * time.Millisecond)
		s.Append("s1", ops.NoStream, "a", "b")
		p.Sleep(100 * time.Millisecond)
		s.Append("s2", ops.NoStream, "c")
	})
	want := `[1:s1@1 "a" 2:s1@2 "b" 3:s2@1 "c"] after [200ms 100ms 400ms]`
	if got := fmt.Sprintf("%v after %v", got, took); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestEventsSurviveACrashOfAllServers(t *testing.T) {
	w := tell(t, func(p *sim.Proc, s *Session) {
		s.Append("s1", ops.NoStream, "a", "b")
		p.Sleep(2 * time.Second)
		s.Append("s1", 2, "c")
		s.Do(s.p.NextOp(), ops.EventOp{Kind: ops.ReadStream, Stream: "s1", Limit: 2, Backwards: true})
	})
	for _, id := range w.Servers() {
		w.Crash(id, sim.LoseAll)
	}
	for _, id := range w.Servers() {
		w.Restart(id)
	}
	w.AddClient(func() sim.Node { return sim.NewProc(func(p *sim.Proc) { Open(p).Read("s1", 2, 0) }) })
	w.RunClients(w.Now() + sim.Time(time.Minute))
	h := w.History()
	if got, want := h[len(h)-1].String(), `c2#1 read(s1,from 2) -> [2:s1@2 "b" 3:s1@3 "c"]`; got != want {
		t.Errorf("after the crash: %s, want %s", got, want)
	}
}
