package protocoltest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker/spec"
	"distsim/internal/check/raftmirror"
	"distsim/internal/plan/settings"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/simtest"
)

// GuestRaft adapts an existing key-value store on Raft, in which all servers vote. Mix, Retries and ExtraKeys are optional.
//
// Raft's invariants read the guest.State of the servers, whose fields docs/reference/own-protocol.md lists. If the servers have
// no guest.State, the test checks only the history and progress. That suits any store that needs a majority, such as
// one based on Paxos.
type GuestRaft struct {
	Servers []func() sim.Node                    // n1, n2 and so on, from guest.Program.Node; at least 2
	Client  func(args ...string) func() sim.Node // the Node method of guest.Func(GuestKVClient(…))
	Timeout time.Duration                        // the longest election timeout; the clients' timing is based on it
	Mix     kv.Mix                               // the weights of the operations; zero means get and put

	// Retries makes the clients resend a write of unknown outcome. Set it only if the servers apply each id at most
	// once.
	Retries bool

	// ExtraKeys makes the store larger. An additional client writes that many more keys, from k4 on, once each. They
	// are read back at the end of the run.
	ExtraKeys int
}

// Config returns [simtest.Standard] with checks that the history is linearizable, and that a majority makes progress.
func (r GuestRaft) Config() simtest.Config {
	s := r.settings()
	cfg := audited(s.node(r.Client, auditing))
	cfg.Judge = simtest.Linearizable(spec.KV())
	cfg.Live = &simtest.Live{Servers: s.Servers/2 + 1, Bound: r.bound(), Client: s.node(r.Client, probing)}
	return cfg
}

// bound is that of the liveness check.
func (r GuestRaft) bound() time.Duration { return max(failovers*r.Timeout, reconnectTime) }

// Build adds the servers, clients and invariants to a world, which must have no other servers.
func (r GuestRaft) Build(w *sim.World) {
	w.Internals().State().Kit = true
	s := r.settings()
	require(w.ServerCount() == 0, "call GuestRaft.Build before you add other servers")
	for _, server := range r.Servers {
		w.AddServer(server)
	}
	settings.Of(w).Elects = true
	watchAudit(w, r.bound())
	group := raftmirror.Observe(w, w.Servers(), stateFields(r.Servers[0]))
	if group != nil {
		w.AddInvariant(stateFits(func() (sim.NodeID, string) { return sim.Server(1), group.Missing() }))
		w.AddInvariant(group.Service(r.Timeout)...)
	}
	tasks := [clients]task{writing, writing, reading}
	if settings.Of(w).Handovers {
		tasks = [clients]task{racing, racing, racing}
	}
	for _, t := range tasks {
		w.AddClient(s.node(r.Client, t))
	}
	if r.ExtraKeys > 0 {
		w.AddClient(s.node(r.Client, growing))
	}
}

func (r GuestRaft) settings() clientSettings {
	mix := cmp.Or(r.Mix, kv.Mix{Get: 1, Put: 2})
	require(len(r.Servers) >= 2, "GuestRaft.Servers must have at least 2 servers")
	requireGuests("each of GuestRaft.Servers", r.Servers...)
	require(r.Client != nil, "set GuestRaft.Client to the Node method of guest.Func(protocoltest.GuestKVClient(…))")
	require(r.Timeout >= time.Millisecond, "set GuestRaft.Timeout to the longest election timeout, such as 300 * time.Millisecond")
	require(mix != kv.Mix{Get: mix.Get}, "GuestRaft.Mix must include writes")
	require(r.ExtraKeys >= 0, "GuestRaft.ExtraKeys must not be negative")
	require(r.ExtraKeys == 0 || creating(mix) != kv.Mix{}, "with ExtraKeys, GuestRaft.Mix must include a write other than Delete")
	fields := stateFields(r.Servers[0])
	for _, server := range r.Servers {
		require(slices.Equal(stateFields(server), fields), "all GuestRaft.Servers must have a State with the same names")
	}
	err := raftmirror.Fields(fields).Check()
	require(err == nil, fmt.Sprint(err))
	return clientSettings{Maker: kvMaker, Servers: len(r.Servers), Timeout: r.Timeout, Mix: mix, Retries: r.Retries, ExtraKeys: r.ExtraKeys}
}
