package rank

import (
	"slices"

	"distsim/sim/run/probe"
)

// visit is a probe that a step passed.
type visit struct {
	probe.Site
	rarity int  // among the steps of its handler in other runs, less its rarity in failing runs
	own    bool // no other handler passes its line
}

func (v *visit) isCondition() bool { return v.Kind == probe.True || v.Kind == probe.False }

func (v *visit) sameFunc(other *visit) bool { return v.File == other.File && v.Func == other.Func }

// lines returns up to two places to look at: the most unusual condition in the function that handles the
// step's message, and the first condition elsewhere at which the step leaves the usual path.
func (e *evidence) lines(c *candidate) []probe.Site {
	const clearlyRarer, aboutAsRare = 100, 100
	path := e.path(c)
	handler := handlerOf(path)
	if handler == nil {
		return nil
	}
	elsewhere := slices.DeleteFunc(path, func(v *visit) bool {
		return !v.isCondition() || v.sameFunc(handler) || v.rarity < handler.rarity+clearlyRarer
	})
	if len(elsewhere) == 0 {
		return []probe.Site{handler.Site}
	}
	rarest := slices.MaxFunc(elsewhere, func(a, b *visit) int { return a.rarity - b.rarity }).rarity
	first := slices.IndexFunc(elsewhere, func(v *visit) bool { return v.rarity >= rarest-aboutAsRare })
	return []probe.Site{handler.Site, elsewhere[first].Site}
}

// handlerOf finds the first function of a path with a condition that no other handler reaches, and returns
// the rarest such condition. If there is none, it returns the first probe that no other handler passes.
func handlerOf(path []*visit) (best *visit) {
	for _, entry := range path {
		for _, v := range path {
			if v.own && v.isCondition() && v.sameFunc(entry) && (best == nil || v.rarity > best.rarity) {
				best = v
			}
		}
		if best != nil {
			return best
		}
	}
	if i := slices.IndexFunc(path, func(v *visit) bool { return v.own }); i >= 0 {
		return path[i]
	}
	return nil
}

// path returns the probes that a step passed, in order.
func (e *evidence) path(c *candidate) (path []*visit) {
	type line struct {
		file   string
		number int
	}
	t, shared := c.pattern.table, map[line]bool{}
	for _, other := range e.tables {
		for _, f := range other.facts {
			if other != t && f.topic == site {
				s := probe.Sites()[f.a]
				shared[line{s.File, s.Line}] = true
			}
		}
	}
	for _, id := range c.Sites {
		s, p := probe.Sites()[id], pattern{table: t, tally: t.tally(t.column(t.facts[t.sites[id]]))}
		path = append(path, &visit{Site: s, own: !shared[line{s.File, s.Line}],
			rarity: p.stepRarity() - 2*surprise(p.runs[failsNearby], e.total[failsNearby])})
	}
	return path
}
