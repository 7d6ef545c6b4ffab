package shard_test

import (
	"fmt"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/nodes/kv"
	"distsim/nodes/shard"
	"distsim/sim"
	"distsim/sim/history"
)

// Shards move, split and merge while servers crash, pause and are cut off, and messages are lost,
// repeated and late. What clients hear is always that of one store, and once the faults are over
// every operation is answered and every move ends.
func TestSweepMoves(t *testing.T) {
	from, to := sweep.Few(t, testlevel.Size(3, 20), 2000, 50)
	answered, moves := 0, uint64(0)
	for seed := from; seed <= to && !t.Failed(); seed++ {
		n := newNemesis(t, uint64(seed))
		n.strike(6 * time.Second)
		n.settle()
		answered += history.Count(n.History()).OK
		moves += n.Server(1).Map().Version / 2
		n.Close()
	}
	runs := to - from + 1
	t.Logf("%d runs: %d operations answered, %d moves", runs, answered, moves)
	// Measured over 200 runs: 309 answers each (standard deviation 1.5) and 8.2 moves (2.3).
	// Fewer than 1 in 10,000 samples fail by chance.
	if answered < 150*runs || moves < 5*uint64(runs) {
		t.Error("the sweep is too calm")
	}
}

// nemesis breaks things at random: its draws are a function of the seed.
type nemesis struct {
	*cluster
	k    uint64
	ends []func()
}

func newNemesis(t *testing.T, seed uint64) *nemesis {
	n := &nemesis{cluster: &cluster{World: sim.New(sim.Config{Seed: seed})}}
	world := lan(seed)
	world.FreezeCheck = seed%16 == 0
	world.Net.Loss, world.Net.Duplicate = uint32(n.draw(3)*20_000), uint32(n.draw(3)*20_000)
	cfg := shard.Config{Groups: 2 + n.draw(3), Cuts: []string{"k3", "k5"}[:n.draw(3)], Chunk: 1 + n.draw(3),
		Reads: kv.Reads(n.draw(2)), Keep: time.Duration(1+n.draw(3)) * 300 * time.Millisecond}
	n.Close()
	n.cluster = newCluster(t, 3+n.draw(3), world, cfg)
	n.addClients(3, 100, 6)
	n.AddClient(shard.Operator{Config: cfg, Changes: 25, Draw: drawChange, Pause: sim.Uniform(0, 200*time.Millisecond), Limit: time.Second}.Node)
	return n
}

// drawChange moves a shard half of the time, and else cuts it or merges it with the next.
func drawChange(p *sim.Proc, m *shard.Map) shard.Change {
	s := m.Shards[p.Intn("shard", len(m.Shards))]
	kind := []shard.ChangeKind{shard.Move, shard.Move, shard.Split, shard.Merge}[p.Intn("change", 4)]
	return shard.Change{Kind: kind, Shard: s.ID, Epoch: s.Epoch, Group: 1 + p.Intn("group", 2), At: fmt.Sprintf("k%d", 1+p.Intn("at", 6))}
}

func (n *nemesis) draw(of int) int {
	n.k++
	return int(sim.Draw(n.Seed(), sim.Identity{Subject: sim.OfPlanner, Name: "sweep", K: n.k}) % uint64(of))
}

// strike breaks something every now and then.
func (n *nemesis) strike(d time.Duration) {
	for end := n.Now() + sim.Time(d); n.Now() < end; n.run(time.Duration(50+n.draw(300)) * time.Millisecond) {
		n.act(n.victim())
		if len(n.ends) > 0 && n.draw(3) == 0 {
			n.heal()
		}
	}
}

// victim is a leader of a shard on the move half of the time.
func (n *nemesis) victim() sim.NodeID {
	victim, epoch := sim.Server(1+n.draw(n.ServerCount())), int64(0)
	if n.draw(2) == 0 {
		return victim
	}
	for _, id := range n.Servers() {
		if term, _ := n.ViewOf(id).Get("term"); term.Int > epoch {
			victim, epoch = id, term.Int
		}
	}
	return victim
}

func (n *nemesis) act(id sim.NodeID) {
	switch n.draw(8) {
	case 0, 1:
		n.Crash(id, sim.CrashModel(n.draw(4)))
	case 2, 3:
		n.Restart(sim.Server(1 + n.draw(n.ServerCount())))
	case 4:
		n.ends = append(n.ends, n.Disturb(sim.LinkRule{Groups: [][]sim.NodeID{{id}, n.others(id)}, Cut: true}))
	case 5:
		n.ends = append(n.ends, n.Disturb(sim.LinkRule{From: []sim.NodeID{id}, Cut: true}))
	case 6:
		n.ends = append(n.ends, n.Disturb(sim.LinkRule{To: []sim.NodeID{id}, Delay: sim.Uniform(0, 300*time.Millisecond), Duplicate: 200_000}))
	case 7:
		n.Pause(id)
		n.After(sim.Time(n.draw(900))*sim.Time(time.Millisecond), func(w *sim.World) { w.Resume(id) })
	}
}

func (n *nemesis) others(id sim.NodeID) (rest []sim.NodeID) {
	for _, other := range n.Servers() {
		if other != id {
			rest = append(rest, other)
		}
	}
	return rest
}

func (n *nemesis) heal() {
	for _, end := range n.ends {
		end()
	}
	n.ends = nil
}

// settle ends all faults. Then clients finish, moves end, and the groups hold what the map says.
func (n *nemesis) settle() {
	n.heal()
	for _, id := range n.Servers() {
		n.Restart(id)
		n.Resume(id)
	}
	n.addClients(1, 10, 6)
	n.RunClients(n.Now() + sim.Time(time.Minute))
	n.run(5 * time.Second)
	n.judge()
	h := n.History()
	for _, op := range h[len(h)-10:] {
		if op.Outcome != history.OK {
			n.Errorf("seed %d: %v is %v after the faults", n.Seed(), op.ID, op.Outcome)
		}
	}
	n.followed()
}

// followed compares what the groups serve with the map.
func (n *nemesis) followed() {
	latest := n.Server(1).Map()
	for _, s := range latest.Shards {
		served := false
		for _, id := range n.Servers() {
			if state := n.Server(id.Ordinal()).State(s.Group); state != nil {
				held := state.Holds(s.From)
				served = served || held != nil && held.Serving() && held.Shard == s
			}
		}
		if !served || s.To != 0 {
			n.Errorf("seed %d: after the faults %v of g%d, moving to g%d, is served: %v", n.Seed(), s, s.Group, s.To, served)
		}
	}
}
