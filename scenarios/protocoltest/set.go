package protocoltest

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"distsim/checker/replicated"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// Set adapts an eventually consistent set with removals, such as an observed-remove set. Server, Timeout and Call are required.
// The servers must meet the assumptions of [replicated.AddWins].
type Set struct {
	Server     func() sim.Node // called at every boot
	Servers    int             // at least 2; 0 means 3
	Timeout    time.Duration   // the interval of gossip or retries; the clients' timing is based on it
	RemoveWins bool            // a remove wins over a concurrent insert; otherwise the insert wins
	InsertOnce bool            // clients insert each item only once, and remove it only at a server that has shown it

	// Call sends an ops.Insert, ops.Remove or ops.Members to one server, and waits for a limited time. It returns false
	// if the outcome is unknown, and is not retried. Only the value of an ops.Members is used.
	Call func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.CRDT) (value ops.CRDTValue, ok bool)

	// Sizes lists numbers of servers, and each seed chooses one. It has no effect if Servers is set.
	Sizes []int
}

// Config returns [simtest.Standard] with the checker [replicated.AddWins] or [replicated.RemoveWins]. At the end of
// each run, a client reads the set from every server.
func (s Set) Config() simtest.Config {
	sizing := s.sizing()
	s = s.complete()
	cfg := simtest.Standard()
	cfg.Kit = sizing.kit(2, s.Servers)
	cfg.Audit = sim.Go(s.readAll)
	cfg.Judge = replicated.AddWins
	if s.RemoveWins {
		cfg.Judge = replicated.RemoveWins
	}
	return cfg
}

// Build adds the servers, and one client for each, to a world, which must have no other servers.
func (s Set) Build(w *sim.World) {
	w.Internals().State().Kit = true
	s.Servers = s.sizing().in(w)
	s = s.complete()
	for i := range s.Servers {
		w.AddServer(s.Server)
		w.AddClient(sim.Go(func(p *sim.Proc) { s.work(p, sim.Server(i+1)) }))
	}
}

func (s Set) complete() Set {
	s.Servers = cmp.Or(s.Servers, 3)
	require(s.Server != nil, "set Set.Server to the constructor of a server")
	require(s.Servers >= 2, "Set.Servers must be at least 2")
	require(s.Timeout > 0, "set Set.Timeout to the interval of gossip or retries")
	require(s.Call != nil, "set Set.Call to a function that sends one request")
	return s
}

// work moves on to another shared item after a few operations, since the last conflict on an item hides the earlier ones.
func (s Set) work(p *sim.Proc, home sim.NodeID) {
	kinds := []ops.CRDTKind{ops.Insert, ops.Insert, ops.Remove, ops.Members}
	var shown []string
	for range 30 {
		id := p.NextOp()
		p.Sleep(p.Duration("think", sim.Uniform(0, s.Timeout)))
		switch kind := kinds[p.Intn("kind", len(kinds))]; {
		case kind == ops.Members:
			if items, ok := s.do(p, home, id, kind, ""); ok {
				shown = slices.Clone(items)
			}
		case !s.InsertOnce && p.Intn("shared", 2) == 1:
			s.do(p, home, id, kinds[1+p.Intn("write", 2)], "x"+strconv.Itoa(id.N/4))
		case kind == ops.Remove && len(shown) > 0:
			i := p.Intn("item", len(shown))
			s.do(p, home, id, kind, shown[i])
			shown = slices.Delete(shown, i, i+1)
		default:
			if _, ok := s.do(p, home, id, ops.Insert, id.String()); ok {
				shown = append(shown, id.String())
			}
		}
	}
}

func (s Set) readAll(p *sim.Proc) {
	for _, server := range p.Servers() {
		s.do(p, server, p.NextOp(), ops.Members, "")
	}
}

// do records one operation, and returns the items of a read.
func (s Set) do(p *sim.Proc, to sim.NodeID, id history.ID, kind ops.CRDTKind, item string) (items []string, ok bool) {
	in := ops.CRDT{Kind: kind, Key: keyName(1), Item: item}
	op := p.Invoke(id, replicated.At{Replica: to.String(), Op: in})
	value, ok := s.Call(p, to, id, in)
	switch {
	case !ok:
		op.Unknown("no response")
	case kind == ops.Members:
		items = slices.Sorted(slices.Values(value.Items))
		op.OK(ops.CRDTValue{Kind: kind, Items: items})
	default:
		op.OK(ops.Result{OK: true})
	}
	return items, ok
}

func (s Set) sizing() sizing { return sizing{"Set", "Servers", s.Servers, s.Sizes} }
