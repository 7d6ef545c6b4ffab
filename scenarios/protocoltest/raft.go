package protocoltest

import (
	"cmp"
	"time"

	"distsim/internal/check/raftmirror"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Raft adapts a key-value store on Raft: a [Store] with the invariants of that protocol. Server, Timeout, Call and State
// are required. All servers vote, unless ChangeVoter or SetVoters is set.
type Raft struct {
	Server  func() sim.Node // called at every boot
	Servers int             // at least 2; 0 means 3, or 5 if the voters change
	Timeout time.Duration   // the longest election timeout; the clients' timing is based on it
	Mix     kv.Mix          // the weights of the operations; zero means all five kinds in kv.Mix

	// Call sends an operation to one server, and waits for a limited time. It returns false after a timeout or a
	// refusal. The client then retries at the next server, with the same id.
	Call func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (result ops.Result, ok bool)

	// State reads a server after each of its steps. The step for sim.Boot must recover the term, vote and log.
	State func(server sim.Node) RaftState

	// ReadsLocally is for servers with leader leases. It reports whether the server, going by its own clock, would now
	// answer a read without asking the others. That must be false by the time another leader is elected.
	ReadsLocally func(server sim.Node) bool

	Growth Growth

	// ChangeVoter asks one server to add or remove a voter. SetVoters asks it to replace all voters, as in joint
	// consensus. Each waits for a limited time. The test adds clients that call them. If a call returns false, the
	// client retries at any server. Each of these clients tries to keep at least three voters, but their requests can
	// race. A leader must therefore refuse a change that would leave fewer than two.
	ChangeVoter func(p *sim.Proc, to, server sim.NodeID, add bool) (ok bool)
	SetVoters   func(p *sim.Proc, to sim.NodeID, voters []sim.NodeID) (ok bool)

	// VotersAt is for servers that use a configuration as soon as it is in their log. It returns the configuration in
	// the log entry at index, or nil if that is another kind of entry. The index is above SnapshotIndex, or it is 0 to
	// ask for the server's initial voters.
	VotersAt func(server sim.Node, index uint64) (voters, outgoing []sim.NodeID)

	// TransferLeadership asks one server to make target the leader. It waits and returns like ChangeVoter.
	TransferLeadership func(p *sim.Proc, to, target sim.NodeID) (ok bool)

	// Sizes lists numbers of servers, and each seed chooses one. It has no effect if Servers is set.
	// A good list is 3, 4 and 5. Three servers hide some bugs, because a single reply already makes a majority.
	// Only an even number reveals a server that mistakes half of the votes for a majority.
	Sizes []int
}

// RaftState is the state in a server's memory. Indexes count from 1, and terms from 0 or 1.
type RaftState struct {
	Term          uint64
	VotedFor      sim.NodeID // the vote in the current term; 0 means no vote
	Leader        bool
	CommitIndex   uint64
	LastIndex     uint64
	SnapshotIndex uint64 // the last entry that a snapshot has replaced, or 0

	// TermAt returns the term of an entry, from max(1, SnapshotIndex) to LastIndex.
	TermAt func(index uint64) uint64

	// Voters lists the servers whose votes count, in any order. It is needed only with ChangeVoter or SetVoters.
	Voters   []sim.NodeID
	Outgoing []sim.NodeID // in a joint configuration, the old voters
}

// Config returns [simtest.Standard] with checks that the history is linearizable, and that a majority makes progress.
// If the voters can change, the check of progress keeps all servers healthy.
func (r Raft) Config() simtest.Config {
	store, least := r.store(), 2
	cfg := store.config()
	if r.changesVoters() {
		least = leastVoters + 1
		cfg.Demand = append(cfg.Demand, simtest.Demand{Mark: votersChanged})
	}
	if r.TransferLeadership != nil {
		cfg.Demand = append(cfg.Demand, simtest.Demand{Mark: leadershipTransferred})
	}
	cfg.Kit = r.sizing().kit(least, store.Servers)
	return cfg
}

// Build adds the servers, clients and invariants to a world, which must have no other servers.
func (r Raft) Build(w *sim.World) {
	w.Internals().State().Kit = true
	r.Servers = r.sizing().in(w)
	store := r.store()
	r.Servers = store.Servers
	store.addServers(w)
	group := &raftGroup{raft: r}
	w.AddInvariant(group.invariants(w)...)
	checkLease(w, "Raft", r.ReadsLocally != nil, r.leaseIsExclusive)
	store.addClients(w)
	r.addOperators(w, group)
}

func (r Raft) changesVoters() bool { return r.ChangeVoter != nil || r.SetVoters != nil }

// store checks the adapter, and returns the part that any store has.
func (r Raft) store() Store {
	s := Store{Server: r.Server, Servers: r.Servers, Timeout: r.Timeout, Mix: r.Mix, Growth: r.Growth, Call: r.Call}
	if r.changesVoters() {
		s.Servers = cmp.Or(s.Servers, 5)
		s.Quorum = s.Servers // a change that is under way can make any of them necessary
		require(s.Servers > leastVoters && s.Servers <= raftmirror.MostServers, "with ChangeVoter or SetVoters, Raft.Servers must be between 4 and 12")
	}
	s = s.complete("Raft")
	require(r.State != nil, "set Raft.State to a function that reads a server")
	require(r.VotersAt == nil || r.changesVoters(), "Raft.VotersAt needs ChangeVoter or SetVoters")
	return s
}

func (r Raft) sizing() sizing { return sizing{"Raft", "Servers", r.Servers, r.Sizes} }
