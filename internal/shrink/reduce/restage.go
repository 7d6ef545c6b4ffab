package reduce

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/shrink"
	"distsim/sim"
)

// restage looks for the failure in calm runs with at most so many faults like those of a stager, the fewest first.
// It reports whether it has found it.
func (x *simplifier) restage(s *stager, most int, budget uint64) bool {
	most = min(most, len(x.failing.Plan.Faults)+len(x.failing.Plan.Overrides))
	percents := []uint64{2, 52, 32, 14}[:1+most] // of the budget, by the number of faults
	if len(s.kinds) == 0 || x.best.Size().Faults == 0 {
		percents = []uint64{50}
	}
	if x.whole.bounds.Script {
		return false
	}
	for n, percent := range percents {
		for over := x.until(budget / 100 * percent); !over(); {
			if x.try(s.next(n), 500<<s.below(3)+x.wait) {
				return true
			}
		}
	}
	return false
}

// pool is the faults that restaging draws from: those of the failing run. If that has overrides in their place, it is those of a few seeds.
func (x *simplifier) pool() []faults.Entry {
	const seeds = 6
	all := slices.Clone(x.best.Plan.Faults)
	seeded := faults.Plan{Version: faults.Version, Scenario: x.best.Plan.Scenario, Params: x.best.Plan.Params}
	for len(x.best.Plan.Overrides) > 0 && seeded.Seed < seeds {
		seeded.Seed++
		if drawn, ok := x.whole.drawn(seeded); ok {
			all = append(all, drawn.Faults...)
		}
	}
	return all
}

// A stager generates calm plans from the faults of one that fails.
type stager struct {
	base    faults.Plan
	kinds   [][]faults.Entry // its faults, by kind
	cutOffs []faults.Fault   // each server alone, or with one client; nil if it has no partition
	clients []faults.Quota   // those that may have one
	longest time.Duration    // of its faults, or what a test of defaults may draw
	seed    uint64
	draws   uint64
}

func newStager(like shrink.Found, pool []faults.Entry, servers, clients []sim.NodeID) *stager {
	failing := like.Plan
	s := &stager{base: failing.Clone(), longest: 3 * time.Second}
	if failing.Workload == nil {
		s.clients = like.Seen.Asked
	}
	s.base.Overrides, s.base.Reseed, s.base.Expect, s.base.Calm = nil, nil, nil, true
	for _, e := range pool {
		e.Fault, s.longest = faults.Forget(e.Fault), max(s.longest, e.For)
		i := slices.IndexFunc(s.kinds, func(all []faults.Entry) bool { return all[0].Fault.Kind() == e.Fault.Kind() })
		if i < 0 {
			i, s.kinds = len(s.kinds), append(s.kinds, nil)
		}
		s.kinds[i] = append(s.kinds[i], e)
		if e.Fault.Kind() == "partition" && s.cutOffs == nil {
			s.cutOffs = cutOffs(servers, clients)
		}
	}
	return s
}

func cutOffs(servers, clients []sim.NodeID) (all []faults.Fault) {
	for _, server := range servers {
		all = append(all, faults.Isolate{Target: faults.On(server)})
		for _, client := range clients {
			side := []sim.NodeID{server, client}
			rest := slices.DeleteFunc(slices.Concat(servers, clients), func(id sim.NodeID) bool { return slices.Contains(side, id) })
			all = append(all, faults.Partition{Groups: [][]sim.NodeID{side, rest}})
		}
	}
	return all
}

// below draws a number from 0 to n-1.
func (s *stager) below(n int) int {
	s.draws++
	return int(sim.Draw(s.seed, sim.Identity{Subject: sim.OfPlanner, Name: "restage", K: s.draws}) % uint64(n))
}

// next is a plan with a new seed and n faults that begin early. At times its workload is short.
func (s *stager) next(n int) faults.Plan {
	const fewOperations = 4
	s.seed++
	p := s.base.Clone()
	p.Seed, p.Faults = s.seed, []faults.Entry{}
	earlier := 2 * s.below(2) // halvings of the gaps
	if len(s.clients) > 0 && s.below(3) == 0 {
		p.Quotas, earlier = nil, 2*s.below(3)
		for _, q := range s.clients {
			p.Quotas = append(p.Quotas, faults.Quota{Client: q.Client, Ops: s.below(fewOperations + 1)})
		}
	}
	at := p.Start
	for range n {
		at += sim.Time(s.below(50)>>earlier) * sim.Time(10*time.Millisecond)
		e := s.fault()
		e.At, e.After = at, sim.Identity{}
		p.Faults = append(p.Faults, e)
	}
	return p
}

// fault is one of the failing run, half of the time a long one.
func (s *stager) fault() faults.Entry {
	like := s.kinds[s.below(len(s.kinds))]
	e := like[s.below(len(like))]
	long := s.long()
	switch {
	case s.cutOffs != nil && s.below(3) == 0:
		return faults.Entry{Fault: s.cutOffs[s.below(len(s.cutOffs))], For: long}
	case e.For > 0 && s.below(3) > 0:
		e.For = long
	}
	return e
}

// long draws a time that is long enough for a timeout or an election.
func (s *stager) long() time.Duration { return time.Duration(3+s.below(27)) * 100 * time.Millisecond }
