package compare

import (
	"cmp"
	"slices"

	"distsim/sim"
)

// pair is the same step in both runs, or a step that only one of them has.
type pair struct {
	a, b    *step
	differs []string // as in Parting; nil: nothing does
	earlier *pair    // the node's latest pair before this one that differs
}

// either is the step of A, or else that of B.
func (p *pair) either() *step { return cmp.Or(p.a, p.b) }

// sameEvent reports whether the node got the same in both runs, whatever it did then.
func (p *pair) sameEvent() bool {
	return p.a != nil && p.b != nil && !slices.Contains(p.differs, "text")
}

// pairs matches the steps of a node, and orders them by time. Unlike a comparison in order, it finds the
// corresponding steps after the runs have diverged too: events of one type at the same instant, and else
// with the same number.
func (c *comparison) pairs(node string) []*pair {
	var all []*pair
	for _, x := range c.a.machine(node).steps {
		all = append(all, &pair{a: x})
	}
	left := match(all, c.b.machine(node).steps, func(s *step) uint64 { return uint64(s.At) })
	for _, y := range match(all, left, (*step).number) {
		all = append(all, &pair{b: y})
	}
	slices.SortStableFunc(all, func(p, q *pair) int { return cmp.Compare(p.either().At, q.either().At) })
	var earlier *pair
	for _, p := range all {
		switch {
		case p.a != nil && p.b != nil:
			p.differs = c.outcome(p.a, p.b)
		case p.either().At <= min(c.a.Header.End, c.b.Header.End):
			p.differs = []string{"step"}
		}
		if p.earlier = earlier; p.differs != nil {
			earlier = p
		}
	}
	return all
}

// match completes pairs with steps of B that have the same type, peer and key, and returns the other steps.
func match(pairs []*pair, steps []*step, key func(*step) uint64) (left []*step) {
	type identity struct {
		kind, name, peer string
		key              uint64
	}
	open := map[identity][]*pair{}
	for _, p := range pairs {
		if id := (identity{p.a.Kind, p.a.Name, p.a.Peer, key(p.a)}); p.b == nil {
			open[id] = append(open[id], p)
		}
	}
	for _, y := range steps {
		if id := (identity{y.Kind, y.Name, y.Peer, key(y)}); len(open[id]) > 0 {
			open[id][0].b, open[id] = y, open[id][1:]
		} else {
			left = append(left, y)
		}
	}
	return left
}

// number counts a step among those of its type and peer.
func (s *step) number() uint64 {
	if s.Kind == sim.KindBoot.String() || s.Kind == sim.KindCrash.String() {
		return uint64(s.Inc)
	}
	return s.K
}
