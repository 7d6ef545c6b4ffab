package shrink

import (
	"distsim/faults"
	"distsim/internal/kernel/names"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// fitted is a plan for other parameters: whom it names and who is not there any more is replaced by
// one who is.
func (s *searcher) fitted(p faults.Plan, params []faults.Param) faults.Plan {
	p = p.Clone()
	p.Params = params
	if s.Machines == nil {
		return p
	}
	servers, clients := s.Machines(params)
	return Fit(p, servers, clients)
}

// Fit is a plan for a world of so many servers and clients.
func Fit(p faults.Plan, servers, clients int) faults.Plan {
	who := roster{servers: servers, clients: clients, names: map[int]int{}}
	p = p.Clone()
	if p.Workload != nil {
		last := map[int]int{}
		for i := range p.Workload.Calls {
			c := &p.Workload.Calls[i]
			client := who.client(c.ID.Client)
			last[client]++
			c.ID = history.ID{Client: client, N: last[client]}
			c.Via = who.name(c.Via)
			if op, ok := c.Input.(namesNodes); ok {
				c.Input = op.Renamed(who.name)
			}
		}
	}
	var quotas []faults.Quota
	for _, q := range p.Quotas {
		if q.Client <= clients {
			quotas = append(quotas, q)
		}
	}
	p.Quotas = quotas
	for i := range p.Faults {
		p.Faults[i].Fault = faults.Rename(p.Faults[i].Fault, who.name)
		p.Faults[i].After.Node, p.Faults[i].After.Peer = who.name(p.Faults[i].After.Node), who.name(p.Faults[i].After.Peer)
	}
	for i := range p.Overrides {
		id := &p.Overrides[i].ID
		id.Node, id.Peer = who.name(id.Node), who.name(id.Peer)
	}
	return p
}

// namesNodes is an operation that says which node it goes to.
type namesNodes interface {
	Renamed(func(sim.NodeID) sim.NodeID) ops.Operation
}

// roster names who is left.
type roster struct {
	servers, clients int
	names            map[int]int // new ordinals of clients that ask something, in the order of their first operations
}

func (r *roster) client(old int) int {
	if _, ok := r.names[old]; !ok {
		services := len(names.Current().Services) // they ask nothing
		r.names[old] = services + len(r.names)%max(r.clients-services, 1) + 1
	}
	return r.names[old]
}

func (r *roster) name(id sim.NodeID) sim.NodeID {
	switch {
	case id.IsServer() && r.servers > 0:
		return sim.Server((id.Ordinal()-1)%r.servers + 1)
	case id.IsClient():
		if n, ok := r.names[id.Ordinal()]; ok {
			return sim.Client(n)
		}
		return sim.Client((id.Ordinal()-1)%max(r.clients, 1) + 1)
	}
	return id
}
