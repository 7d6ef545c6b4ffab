package shard

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/text/english"
)

// Policy is what the directory changes by itself, by what the leaders of the groups report.
type Policy struct {
	MaxKeys int // a shard with more keys is split at the median; 0: none is
	MaxLoad int // a shard with more operations between two reports is split at the median; 0: none is
	MinKeys int // neighbours of one group with fewer keys together, and no load to split for, are merged; 0: none are
	Balance bool
	Every   time.Duration // between two reports; 0: 500ms
}

// Report tells the directory how large and how busy the shards of a group are.
type Report struct {
	Group  int
	Shards []Size // in the order of their keys
}

// Size is how large and how busy a shard is.
type Size struct {
	Shard  int
	Epoch  Epoch
	Keys   int
	Load   int    // operations since the last report
	Median string // of its keys, if the shard should be split there; "": it should not
}

// Summary describes the report in a transcript.
func (m *Report) Summary() string {
	text := fmt.Sprintf("g%d has", m.Group)
	for _, s := range m.Shards {
		text += fmt.Sprintf(" shard %d: %s, %s;", s.Shard, english.Plural(int(s.Keys), "key"), english.Plural(int(s.Load), "operation"))
	}
	return text[:max(0, len(text)-1)]
}

// report tells the directory of the shards that the group owns, when it is time.
func (g *member) report() {
	p := &g.server.cfg.Policy
	g.since++
	if *p == (Policy{}) || time.Duration(g.since)*g.server.cfg.Every < cmp.Or(p.Every, 500*time.Millisecond) {
		return
	}
	r := &Report{Group: g.group}
	for _, h := range g.state.held {
		if h.Serving() {
			r.Shards = append(r.Shards, p.size(h, g.load[h.ID]))
		}
	}
	g.since = 0
	clear(g.load)
	g.server.env.Send(g.server.nextKeeper(), r)
}

func (p *Policy) size(h *Held, load int) Size {
	s := Size{Shard: h.ID, Epoch: h.Epoch, Keys: h.Store.Len(), Load: load}
	large := p.MaxKeys > 0 && s.Keys > p.MaxKeys || p.MaxLoad > 0 && load > p.MaxLoad
	if large && s.Keys > 1 {
		s.Median = h.Store.Keys()[s.Keys/2]
	}
	return s
}

// balancer is what the directory's leader knows from reports.
type balancer struct {
	reports map[int]*Report // by group, since the last move
}

// onReport proposes what the policy says, or passes the report on to the leader.
func (k *keeper) onReport(m *Report) {
	if !k.raft.Leads() {
		if leader := k.raft.Leader(); leader != 0 {
			k.server.env.Send(leader, m)
		}
		return
	}
	p := &k.server.cfg.Policy
	for i, s := range m.Shards {
		switch {
		case s.Median != "":
			k.onChange(&Change{Kind: Split, Shard: s.Shard, Epoch: s.Epoch, At: s.Median})
		case i > 0 && p.mergeable(m.Shards[i-1], s) && k.neighbours(m.Shards[i-1], s):
			k.onChange(&Change{Kind: Merge, Shard: m.Shards[i-1].Shard, Epoch: m.Shards[i-1].Epoch})
			return
		}
	}
	if p.Balance {
		k.balance(m)
	}
}

// mergeable reports whether two shards are so small and idle that one is enough.
func (p *Policy) mergeable(a, b Size) bool {
	idle := p.MaxLoad == 0 || 2*(a.Load+b.Load) <= p.MaxLoad
	return a.Median == "" && a.Keys+b.Keys < p.MinKeys && idle
}

// neighbours reports whether one shard follows the other in the map, as both were reported.
func (k *keeper) neighbours(a, b Size) bool {
	lower, ok := k.maps.latest.Shard(a.Shard)
	upper, found := k.maps.latest.Shard(b.Shard)
	return ok && found && lower.End == upper.From && lower.End != "" && upper.Epoch == b.Epoch
}

// balance moves a shard from the busiest group to the idlest, one at a time, once all have reported.
func (k *keeper) balance(m *Report) {
	if k.policy.reports == nil {
		k.policy.reports = map[int]*Report{}
	}
	k.policy.reports[m.Group] = m
	moving := slices.ContainsFunc(k.maps.latest.Shards, func(s Shard) bool { return s.To != 0 })
	if moving || len(k.policy.reports) < k.server.cfg.Groups {
		return
	}
	busiest, idlest := k.policy.extremes(k.server.cfg.Groups)
	if s, ok := fitting(busiest, busiest.weight()-idlest.weight()); ok {
		k.onChange(&Change{Kind: Move, Shard: s.Shard, Epoch: s.Epoch, Group: idlest.Group})
	}
	clear(k.policy.reports)
}

// extremes are the groups with the most and the least to do; of equals the first.
func (b *balancer) extremes(groups int) (busiest, idlest *Report) {
	busiest, idlest = b.reports[1], b.reports[1]
	for g := 2; g <= groups; g++ {
		r := b.reports[g]
		if r.weight() > busiest.weight() {
			busiest = r
		}
		if r.weight() < idlest.weight() {
			idlest = r
		}
	}
	return busiest, idlest
}

// fitting is the largest shard that makes the difference between two groups smaller by moving, if
// the difference is worth a move.
func fitting(from *Report, difference int) (best Size, ok bool) {
	for _, s := range from.Shards {
		if w := s.weight(); 3*difference > from.weight() && 0 < w && 2*w <= difference && w > best.weight() {
			best, ok = s, true
		}
	}
	return best, ok
}

func (m *Report) weight() (sum int) {
	for _, s := range m.Shards {
		sum += s.weight()
	}
	return sum
}

// weight is the work that a shard makes: operations, and keys to keep.
func (s Size) weight() int { return s.Load + s.Keys }
