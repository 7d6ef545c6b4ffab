package shrink

import (
	"distsim/faults"
	"distsim/internal/kernel/names"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// elsewhere leaves a local minimum: by other seeds for each plan, by small worlds whose faults are drawn
// anew, by another search from the first failure on, and by leaps.
func (s *searcher) elsewhere(first Found) {
	best, end, whole := s.best, s.until, s.until
	if best.bare() { // what is left is time that must pass
		end = min(end, s.spent+(end-min(s.spent, end))/10)
	}
	try := func(share uint64, begin Found, seeds int) {
		if s.small(&best) || s.over() {
			return
		}
		s.until = min(end, s.spent+(end-s.spent)*share/100)
		s.best, s.seeds, s.tried = begin, seeds, map[string]bool{}
		_, s.quick = s.ask(begin.Plan, Ask{Quick: true})
		s.reduce()
		if s.weight(&s.best) < s.weight(&best) {
			best = s.best
		}
		if !best.bare() && !s.small(&best) { // faults have taken the place of that time, and need shrinking themselves
			end = whole
		}
		s.until = end
	}
	try(30, best, 8)
	s.best = best
	for _, f := range s.hunt(end) {
		try(40, f, 1)
	}
	try(30, first, 8)
	s.best, s.seeds = best, 1
	if !s.small(&best) && !s.over() {
		_, s.quick = s.ask(best.Plan, Ask{Quick: true})
		s.within(s.share(75), s.leap)
		s.descend()
	}
}

// bare reports whether so few faults and operations are left that there is little to look for.
func (f *Found) bare() bool {
	size := f.Size()
	return size.Faults+size.Operations <= 3
}

// hunt looks for the failure in small worlds, until half of what is left is spent.
func (s *searcher) hunt(end uint64) (found []Found) {
	if s.small(&s.best) || s.Worlds == nil {
		return nil
	}
	s.until = s.spent + (end-min(s.spent, end))/2
	defer func() { s.until = end }()
	s.quick = true // what is found is confirmed
	limit := uint64(0)
	if s.limited {
		limit = min(5000, 3*s.best.Seen.Records+500)
	}
	for round := uint64(0); round < 9 && len(found) < 4 && !s.over(); round++ {
		for _, params := range s.Worlds(s.best.Plan.Params) {
			if f, ok := s.huntIn(params, 1+10<<round, 20<<round, limit); ok {
				found = append(found, f)
			}
		}
	}
	return found
}

// huntIn tries some seeds in one small world.
func (s *searcher) huntIn(params []faults.Param, from, to, limit uint64) (Found, bool) {
	drawn := make([]faults.Plan, to-from)
	for i := range drawn {
		drawn[i] = faults.Plan{Version: s.best.Plan.Version, Scenario: s.best.Plan.Scenario, Params: params, Seed: from + uint64(i), Calm: true}
	}
	for i, p := range drawn {
		if s.over() {
			break
		}
		if i%s.o.Width == 0 {
			s.foresee(drawn[i:], limit)
		}
		if _, fails := s.glance(p, limit); !fails {
			continue
		}
		if resolved, ok := s.Drawn(p); ok {
			if seen, fails := s.ask(resolved, Ask{}); fails {
				if shorter := cut(resolved, seen); s.fails(shorter) { // what came later may have kept the run going
					resolved = shorter
				}
				return Found{Plan: resolved, Seen: seen}, true
			}
		}
	}
	return Found{}, false
}

// fails runs a plan outside the budget.
func (s *searcher) fails(p faults.Plan) bool {
	_, fails := s.Run(p.Clone(), Ask{})
	return fails
}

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
