package shrink

import (
	"cmp"

	"distsim/faults"
	"distsim/internal/shrink/reruns"
	"distsim/sim"
)

// System runs plans for a search.
type System struct {
	// Run runs a plan. It fails if it breaks the promise that the search is about.
	Run func(p faults.Plan, ask Ask) (s Seen, fails bool)

	// Together runs several plans at once, and has an answer for each; nil: it cannot.
	Together func(plans []faults.Plan, ask Ask) []Answer

	// Listed is a failing plan with the operations that its clients ask in a list; false: they cannot
	// read one.
	Listed func(p faults.Plan) (faults.Plan, bool)

	// Blamed lists the faults of a failing plan that its report blames, and says what that has cost. A search of
	// costly runs without Listed tries them first. nil: they are not known.
	Blamed func(p faults.Plan) (list []faults.Entry, took uint64)

	// Races lists the suspects of a failing plan with stalls, the likeliest first; nil: they are not known.
	Races func(p faults.Plan, failure Seen) []Race

	// Occasions runs a plan for at most so many records, or any number if that is 0. It lists those of the fault
	// phase in the order of time, and says what the run has cost. nil: they are not known.
	Occasions func(p faults.Plan, records uint64) (all []Occasion, took uint64)

	// Smaller are the parameters of worlds that are one step smaller than some. Machines counts who is in a world.
	Smaller  func(params []faults.Param) [][]faults.Param
	Machines func(params []faults.Param) (servers, clients int)

	// Bounds limit how the faults of a candidate may differ from those of the failing plan.
	Bounds faults.Bounds
}

// Ask is how much of a run is wanted. The zero Ask is the whole run, as a replay of the plan shows it.
type Ask struct {
	Quick   bool   // a truncated run is enough
	Records uint64 // at most; 0: any number
	Early   bool   // the answer may not be needed; the system may leave it out, with the zero Seen.Took

	Excerpt *faults.Excerpt // the scenes to play, in a plan that lists no faults
}

// Seen is a failure, and what came before.
type Seen struct {
	At      sim.Time
	Records uint64         // up to there; of a run that stands still, up to the end of one round
	Asked   []faults.Quota // operations that clients had begun
	Kept    int            // those of other clients, which a quota must not end
	Took    uint64         // records of the whole run: what it cost
	Costly  bool           // Took is far more than the run's own records, as with guests
	Open    bool           // there was no failure, but no verdict either

	// Hints that save costly runs. Each may be left out.
	Final bool         // the whole run has this failure too, whatever was asked
	Idle  []string     // the faults that have not touched the run, as Entry.String spells them
	Nodes []sim.NodeID // that the failure names

	// Of a plan that lists no faults: those that were generated, and how many scenes had begun.
	Faults []faults.Entry
	Scenes int
}

// SearchOptions bound a search.
type SearchOptions struct {
	Budget uint64 // records of all runs together; 0: 10 million, or 120 million if they are costly
	Width  int    // how many plans run at once, if the system can; 0: one. The result is the same
	Stop   func() bool
	Enough func() bool                           // ends the polishing of reduce.Minimize, which asks it once it has a plain plan; may be nil
	Better func(p faults.Plan, s Seen, runs int) // called whenever there is a smaller failure; may be nil

	// Effort is the work of further attempts, which reduce.Minimize makes while many faults are left; 0: it makes none.
	Effort uint64

	// Workers is called once, before the first attempt. It says how many other processes can make them, and how to ask one.
	// If it is nil, Width goroutines make them. The result is the same.
	Workers func() (int, Elsewhere)

	// Overran is told why a worker's guard has ended an attempt that counts. Stop should then end the search. It may be nil.
	Overran func(why string)

	// KeepClients leaves a drawn workload drawn, and only lowers its quotas. The result may be larger than
	// with a list, but the code that chooses the operations still runs.
	KeepClients bool

	// FaultsFirst lets a fault weigh as much as a hundred operations. A calm plan with at most three faults and eight
	// operations is then small, however long its run.
	FaultsFirst bool

	// FewestSteps has reduce.Minimize go on to minimize the schedule, also if it has found a plain plan.
	FewestSteps bool

	// AnyAnomaly lets reduce.Minimize report another anomaly of the property, if the given failure has no plain plan.
	AnyAnomaly bool

	// KeepShrunk has reduce.Minimize leave the saved result of an earlier search as it is, unless that only removed faults and is long.
	KeepShrunk bool
}

// Search looks for the smallest failure like the one of a plan whose faults are listed. It removes what
// can go; where much stays, large random reductions are tried too. The
// result is a function of plan, system and budget, unless it is stopped.
func Search(p faults.Plan, system System, o SearchOptions) (Found, error) {
	if p.Faults == nil {
		return Found{}, ErrDrawn
	}
	p = p.Clone()
	p.Expect, o.Width = nil, max(o.Width, 1)
	s := &searcher{System: system, o: o, tried: map[string]bool{}, minimal: map[string]bool{}, ahead: map[string]Answer{}}
	seen, fails := s.ask(p, Ask{})
	if !fails {
		return Found{Plan: p, Runs: s.runs}, ErrHolds
	}
	s.best = Found{Plan: p, Seen: seen}
	budget := cmp.Or(o.Budget, DefaultBudget(seen.Costly))
	if seen.Costly {
		s.maxRunCost = reruns.Dearest(budget)
		s.spent = min(s.spent, s.maxRunCost)
	}
	if seen.Final { // the run that confirms the result is paid in advance
		s.spent *= 2
	}
	s.findShortcuts()
	first := s.best
	s.lightest = s.weight(&first)
	if s.until = budget; seen.Costly {
		s.frugal()
	} else {
		s.thorough()
	}
	stopped := o.Stop != nil && o.Stop()
	least := s.minimal[fingerprint(s.best.Plan)] && !stopped
	s.tidy()
	s.joinCrashes() // which may only now be at one instant
	least = s.confirm() && least
	f := s.best
	f.Before, f.Runs, f.Work, f.Budget = first.Size(), s.runs, s.spent, budget
	polish := s.until < budget // a pass has lowered the limit, because what is left is polish
	f.Least, f.Stopped, f.CutShort = least, stopped, stopped || !polish && (!least || s.crowded() && s.starved)
	return f, nil
}

// findShortcuts finds out how little of a run shows the failure.
func (s *searcher) findShortcuts() {
	p := s.best.Plan
	if s.best.Seen.Final {
		_, s.quick = s.ask(p, Ask{Quick: true, Records: s.limit()})
		s.limited = s.quick
	}
	if !s.quick {
		_, s.limited = s.ask(p, Ask{Records: s.limit()})
		_, s.quick = s.ask(p, Ask{Quick: true})
	}
}

// DefaultBudget is the budget of a search whose options set none.
func DefaultBudget(costly bool) uint64 {
	if costly {
		return costlyBudget
	}
	return 10_000_000
}

// thorough is the search for a failure whose runs are cheap. Package reduce grows a new plan for one that stays large.
func (s *searcher) thorough() {
	if !s.within(opening, s.reduce) || !s.small(&s.best) {
		s.within(s.share(60), s.leap)
		s.descend()
	}
}

// opening is after how many records single removals give way to leaps.
const opening = 1_000_000
