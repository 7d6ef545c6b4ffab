package protocoltest

import (
	"cmp"
	"strconv"
	"time"

	"distsim/checker/spec"
	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Raft adapts a key-value store on Raft, in which all servers vote. Servers, Mix and ReadsLocally are optional.
type Raft struct {
	Server  func() sim.Node // called at every boot
	Servers int             // at least 2; 0 means 3
	Timeout time.Duration   // the longest election timeout, which paces the clients
	Mix     kv.Mix          // the weights of the operations; zero means all five kinds

	// Call sends an operation to one server, and waits for a limited time. It returns false after a timeout or a
	// refusal. The client then retries at the next server, with the same id.
	Call func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (result ops.Result, ok bool)

	// State reads a server after each of its steps. The step for sim.Boot must recover the term, vote and log.
	State func(server sim.Node) RaftState

	// ReadsLocally is for leader leases. It reports whether the server would answer a read now without asking
	// the others, by its own clock. That must be false by the time that another leader is elected.
	ReadsLocally func(server sim.Node) bool
}

// RaftState is the state in a server's memory. Terms and indexes count from 1.
type RaftState struct {
	Term          uint64
	VotedFor      sim.NodeID // in Term; 0 means no vote
	Leader        bool
	CommitIndex   uint64
	LastIndex     uint64
	SnapshotIndex uint64 // the last entry that a snapshot has replaced, or 0

	// TermAt returns the term of an entry, from max(1, SnapshotIndex) to LastIndex.
	TermAt func(index uint64) uint64
}

const (
	raftKeys = 2

	// If one election in ten succeeds, this many all fail with a probability below 1e-9.
	raftElections = 200
)

// Config returns Standard, and checks that the history is linearizable and that a majority makes progress.
func (r Raft) Config() simtest.Config {
	r = r.complete()
	cfg := audited(sim.Go(r.readAll))
	cfg.Judge = simtest.Linearizable(spec.KV())
	majority := r.Servers/2 + 1
	cfg.Live = &simtest.Live{Servers: majority, Bound: raftElections * r.Timeout, Probe: r.probe}
	cfg.Live.ServersOf = func(n int) int {
		if n == r.Servers || cfg.Live.Servers != majority {
			return 0 // Servers applies, which the caller may have changed, also in a copy
		}
		return n/2 + 1
	}
	return cfg
}

// Build adds the servers, clients and invariants to a world without other servers.
func (r Raft) Build(w *sim.World) {
	r = r.complete()
	for range r.Servers {
		w.AddServer(r.Server)
	}
	w.AddInvariant(raftInvariants(w.Servers(), r.State)...)
	if r.ReadsLocally != nil {
		w.AddInvariant(r.leaseIsExclusive())
	}

	// Writers pause now and then: under steady writes, a server that misses one cannot win an election.
	pauses := sim.Bimodal(0, r.Timeout/8, r.Timeout, 2*r.Timeout, 100_000)
	for range clients - 1 {
		w.AddClient(r.workload(r.Mix, 20, pauses))
	}
	// A client that only reads stays with a deposed leader for as long as that answers.
	w.AddClient(r.workload(kv.Mix{Get: 1}, 40, sim.Uniform(0, r.Timeout/4)))
}

func (r Raft) complete() Raft {
	r.Servers = cmp.Or(r.Servers, 3)
	r.Mix = cmp.Or(r.Mix, kit.AllKinds)
	require(r.Server != nil, "set Raft.Server to the constructor of a server")
	require(r.Servers >= 2, "Raft.Servers must be at least 2")
	require(r.Timeout > 0, "set Raft.Timeout to the longest election timeout")
	require(r.Mix != kv.Mix{Get: r.Mix.Get}, "Raft.Mix must include writes")
	require(r.Call != nil, "set Raft.Call to a function that sends one request")
	require(r.State != nil, "set Raft.State to a function that reads a server")
	return r
}

func (r Raft) workload(mix kv.Mix, count int, think sim.Dist) func() sim.Node {
	draw := func(p *sim.Proc) ops.Op { return mix.Draw(p, raftKeys) }
	work := client.Workload[ops.Op]{Ops: count, Think: think, Draw: draw}
	return sim.Go(func(p *sim.Proc) {
		do := r.session(p, 10*r.Timeout)
		for id, op := range work.Operations(p) {
			do(id, op)
		}
	})
}

// probe writes once.
func (r Raft) probe(p *sim.Proc) {
	writes := r.Mix
	writes.Get = 0
	do := r.session(p, raftElections*r.Timeout)
	do(p.NextOp(), writes.Draw(p, raftKeys))
}

func (r Raft) readAll(p *sim.Proc) {
	do := r.session(p, 10*r.Timeout)
	for i := range raftKeys {
		do(p.NextOp(), ops.Op{Kind: ops.Get, Key: "k" + strconv.Itoa(i+1)})
	}
}

// session returns a function that records an operation, and tries it at one server after another.
func (r Raft) session(p *sim.Proc, deadline time.Duration) func(history.ID, ops.Op) {
	servers := client.NewServers(p.Servers(), p.ID().Ordinal())
	seen := kv.Seen{}
	return func(id history.ID, op ops.Op) {
		op = seen.Complete(op, id)
		attempts := client.Begin(p, id, op, deadline)
		for attempts.Next() {
			if result, ok := r.Call(p, servers.Target, id, op); ok {
				seen.Answered(op, result)
				attempts.OK(result)
				return
			}
			servers.Next()
			p.Sleep(r.Timeout / 15)
		}
	}
}
