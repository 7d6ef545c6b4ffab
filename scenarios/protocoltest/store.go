package protocoltest

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"distsim/checker/spec"
	"distsim/internal/plan/settings"
	"distsim/nodes/kv"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Store adapts any replicated key-value store, such as one based on Paxos or chain replication.
// Server, Timeout and Call are required.
type Store struct {
	Server  func() sim.Node // called at every boot
	Servers int             // at least 2; 0 means 3
	Quorum  int             // how many healthy servers it needs to make progress; 0 means a majority
	Timeout time.Duration   // the longest timeout of a failover or a retry; the clients' timing is based on it
	Mix     kv.Mix          // the weights of the operations; zero means all five kinds in kv.Mix
	Growth  Growth

	// Call sends an operation to one server, and waits for a limited time. It returns false after a timeout or a
	// refusal. The client then retries at the next server, with the same id.
	Call func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (result ops.Result, ok bool)

	// ReadsLocally is for a store in which one server at a time holds a lease. It reports whether the server, going by its
	// own clock, would now answer a read without asking the others. That must never be true of two servers.
	ReadsLocally func(server sim.Node) bool

	// NoLog leaves out [sim.ReplicasAgree], for servers that do not call [sim.Env.Applied].
	NoLog bool

	// Sizes lists numbers of servers, and each seed chooses one. It has no effect if Servers is set. If you set Sizes,
	// set Quorum to its value for a cluster of three servers. The test scales it in proportion for the other sizes, and
	// rounds up.
	Sizes []int
}

// Growth controls how much data the clients write. They compete for the keys k1 and k2. In one seed of four they also
// write 20 more keys, once each, which are read back at the end of the run.
type Growth struct {
	Off        bool // only k1 and k2 are used
	ValueBytes int  // pads the values of the extra keys to this length, so that a snapshot has several chunks
}

// If one failover in ten succeeds, this many all fail with a probability below 1e-9.
const failovers = 200

// Config returns [simtest.Standard] with checks that the history is linearizable, and that a quorum makes progress.
func (s Store) Config() simtest.Config {
	complete := s.complete("Store")
	cfg := complete.config()
	cfg.Kit = s.sizing().kit(2, complete.Servers)
	return cfg
}

// Build adds the servers, clients and invariants to a world, which must have no other servers.
func (s Store) Build(w *sim.World) {
	w.Internals().State().Kit = true
	size := s.sizing().in(w)
	s = s.complete("Store")
	s.Servers = cmp.Or(size, s.Servers)
	s.addServers(w)
	if !s.NoLog {
		agreement := sim.ReplicasAgree(w.Servers()...)
		w.AddInvariant(agreement, appliedShown(agreement))
	}
	checkLease(w, "Store", s.ReadsLocally != nil, s.leaseIsExclusive)
	s.addClients(w)
}

// complete gets the name of the adapter that the user has filled in.
func (s Store) complete(adapter string) Store {
	s.Servers = cmp.Or(s.Servers, 3)
	s.Mix = cmp.Or(s.Mix, kit.AllKinds)
	require(s.Server != nil, "set "+adapter+".Server to the constructor of a server")
	require(s.Servers >= 2, adapter+".Servers must be at least 2")
	require(s.Quorum >= 0 && s.Quorum <= s.Servers, "Store.Quorum must be between 1 and Servers, or 0 for a majority; with Sizes it counts for three servers, so 3 means all")
	require(s.Timeout > 0, "set "+adapter+".Timeout to the longest timeout of an election or a retry")
	require(s.Mix != kv.Mix{Get: s.Mix.Get}, adapter+".Mix must include writes")
	require(s.Growth.ValueBytes >= 0, adapter+".Growth.ValueBytes must not be negative")
	require(s.Call != nil, "set "+adapter+".Call to a function that sends one request")
	return s
}

func (s Store) config() simtest.Config {
	cfg := audited(auditOf(s.readAll))
	cfg.Judge = simtest.Linearizable(spec.KV())
	quorum := s.quorumOf(s.Servers)
	cfg.Live = &simtest.Live{Servers: quorum, Bound: failovers * s.Timeout, Probe: s.probe}
	cfg.Live.ServersOf = func(n int) int {
		if n == s.Servers || cfg.Live.Servers != quorum {
			return 0 // Servers applies, which the caller may have changed, also in a copy
		}
		return s.quorumOf(n)
	}
	return cfg
}

// quorumOf is the quorum among n servers, as Build may have another size than Config. It is at least the same share of them.
func (s Store) quorumOf(n int) int {
	if s.Quorum == 0 {
		return n/2 + 1
	}
	return (n*s.Quorum + s.Servers - 1) / s.Servers
}

func (s Store) addServers(w *sim.World) {
	settings.Of(w).Protocol = true
	watchAudit(w, failovers*s.Timeout)
	for range s.Servers {
		w.AddServer(s.Server)
	}
}

// appliedShown is the invariant "adapter", without which the replicas could agree for lack of reports.
func appliedShown(agreement sim.Invariant) sim.Invariant {
	reports := agreement.(interface{ HasReports() bool })
	return sim.Assert("adapter", func(w *sim.World, id sim.NodeID) error {
		if reports.HasReports() || !id.IsClient() || !slices.ContainsFunc(w.PeekHistory(), auditFoundValue) {
			return nil
		}
		return errors.New("the store works, but no server has called env.Applied: call it for each position of the log, or set Store.NoLog")
	})
}

func auditFoundValue(op history.Op) bool {
	result, _ := op.Output.(ops.Result)
	return op.Audit && result.Found
}

func (s Store) sizing() sizing { return sizing{"Store", "Servers", s.Servers, s.Sizes} }
