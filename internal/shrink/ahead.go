package shrink

import (
	"fmt"

	"distsim/faults"
)

// Where several plans can run at once, those that are likely to be asked for next do. An answer counts
// only when its turn comes, so the result is the same with any number of processors.

// Answer is what System.Run returns.
type Answer struct {
	Seen  Seen
	Fails bool
}

// foresee makes truncated runs of as many plans at once as it can.
func (s *searcher) foresee(plans []faults.Plan, limit uint64) {
	clear(s.ahead)
	if s.Together == nil || s.o.Width == 1 || s.over() {
		return
	}
	var next []faults.Plan
	for _, p := range plans {
		if len(next) == s.o.Width {
			break
		}
		if p = s.clamped(p); !s.tried[fingerprint(p)] {
			next = append(next, p.Clone())
		}
	}
	if len(next) < 2 {
		return
	}
	for i, a := range s.Together(next, Ask{Quick: s.quick, Records: limit, Early: true}) {
		if a.Seen.Took > 0 {
			s.ahead[aheadKey(next[i], limit)] = a
		}
	}
}

func aheadKey(p faults.Plan, limit uint64) string { return fmt.Sprint(limit, fingerprint(p)) }

// glance returns the result of a truncated run of a plan.
func (s *searcher) glance(p faults.Plan, limit uint64) (Seen, bool) {
	if len(s.ahead) > 0 { // the key of a long plan is costly
		if a, known := s.ahead[aheadKey(p, limit)]; known {
			s.count(a.Seen)
			return a.Seen, a.Fails
		}
	}
	return s.ask(p, Ask{Quick: s.quick, Records: limit})
}

// most is how many records a truncated run may have.
func (s *searcher) most() uint64 {
	if s.limited {
		return s.limit()
	}
	return 0
}
