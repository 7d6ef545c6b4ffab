package certify

import (
	"distsim/faults"
	"distsim/internal/plan/widen"
	"distsim/internal/run"
)

// editedStalls returns the plans that stand for one with stalls if its guests may have been edited. An edit can put
// another statement at a stall's line, or none, so they stall all lines of its function, of its file, and of the program.
func (s *sampler) editedStalls(p faults.Plan) []faults.Plan {
	if p.Expect != nil && run.SameBuild(p.Expect.Build, s.result.Recorded().Expect.Build) {
		return nil
	}
	return widen.Plans(p)
}

// varyStalls runs the variations of those plans, and reports whether all passed and they are enough. What the first
// plan leaves idle replaces what the recorded one does.
func (s *sampler) varyStalls(plans []faults.Plan, c *Certificate) (sure bool) {
	r, err := s.judge.Run(plans[0])
	if err != nil {
		return false
	}
	c.Idle, sure = newlyIdle(r, nil), c.Enough > 0
	for _, p := range plans {
		n, example := s.count(s.evidence(p, c.Enough))
		c.After.Broken, c.After.Of, c.After.Distinct = c.After.Broken+n.Broken, c.After.Of+n.Of, true
		c.Example = example
		if s.violated {
			return false
		}
		sure = sure && n.Of >= c.Enough
	}
	return sure
}
