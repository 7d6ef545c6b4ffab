package reduce

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/internal/run/elections"
	"distsim/internal/shrink"
	"distsim/sim"
)

// Some bugs of a new leader show only in the round trip after its election. A fault at a random time seldom hits that,
// but one that isolates the leader at its election makes that state last.

// electionRecords is the length of a run of restageElections.
const electionRecords = 1500

// restageElections looks for the failure in calm runs that isolate up to three successive leaders: the first after
// it has served for a while, and the others at their elections. It reports whether it has found it.
func (x *simplifier) restageElections(s *stager, budget uint64) bool {
	if x.whole.bounds.Script || x.best.Size().Faults == 0 || !x.mayIsolate(s) {
		return false
	}
	const mostWithoutLeader = 8 // in a row; a run with few operations may end before an election
	for over, leaderless := x.until(budget), 0; !over() && leaderless < mostWithoutLeader; {
		p := s.next(0)
		leaderless++
		for len(p.Faults) < plainFaults {
			leader, elected := x.nextLeader(p)
			if leader == 0 {
				break
			}
			leaderless = 0
			p.Faults = append(slices.Clip(p.Faults), s.isolation(leader, elected, len(p.Faults) == 0))
			if x.try(p, electionRecords+x.wait) {
				return true
			}
		}
	}
	return false
}

// mayIsolate reports whether the failing run has cut links, and its fault model lets a server be isolated.
func (x *simplifier) mayIsolate(s *stager) bool {
	cuts := func(ofKind []faults.Entry) bool { return faults.Cuts(ofKind[0].Fault.Kind()) }
	if !slices.ContainsFunc(s.kinds, cuts) {
		return false
	}
	p := s.base.Clone()
	p.Faults = x.whole.bounds.Clamp([]faults.Entry{{Fault: faults.Isolate{Target: faults.On(sim.Server(1))}, At: p.Start, For: time.Second}}, x.whole.original)
	seen, _ := x.brief.run(p, shrink.Ask{Quick: true, Records: electionRecords})
	return !seen.Outside
}

// nextLeader is the first server that begins to lead after the start of a plan's last fault, and when; 0 if there is none.
func (x *simplifier) nextLeader(p faults.Plan) (leader sim.NodeID, elected sim.Time) {
	var since sim.Time
	if len(p.Faults) > 0 {
		since = p.Faults[len(p.Faults)-1].At
	}
	x.runs++
	x.spent += electionRecords
	x.brief.result(p, run.Options{Records: true, MaxRecords: electionRecords, Property: x.brief.property}, func(r *run.Result) {
		for _, e := range elections.Of(r.Trace, story.New(r.Trace, r.Servers, r.Clients)) {
			if e.Won.At > since {
				leader, elected = e.Won.Node, e.Won.At
				return
			}
		}
	})
	return leader, elected
}

// isolation cuts off a leader. The first one of a run mostly loses its clients too, so that their requests go to the next.
func (s *stager) isolation(leader sim.NodeID, elected sim.Time, first bool) faults.Entry {
	f := faults.Isolate{Target: faults.On(leader)}
	at := max((elected/microsecond+1)*microsecond, s.base.Start)
	if first {
		f.Clients = s.below(4) > 0
		at += sim.Time(s.below(25)) * sim.Time(10*time.Millisecond)
	}
	return faults.Entry{Fault: f, At: at, For: s.long()}
}
