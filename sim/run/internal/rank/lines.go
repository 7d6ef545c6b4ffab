package rank

import (
	"slices"

	"distsim/sim/run/probe"
)

func (e *evidence) lines(c *candidate) []probe.Site {
	for _, p := range c.patterns {
		for _, g := range []*group{p.condition, p.effect} {
			if g == nil {
				continue
			}
			if i := slices.IndexFunc(g.facts, func(f *fact) bool { return f.topic == site }); i >= 0 {
				return []probe.Site{probe.Sites()[g.facts[i].a]}
			}
		}
	}
	return nil
}
