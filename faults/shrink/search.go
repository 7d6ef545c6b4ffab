package shrink

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/reruns"
	"distsim/sim"
)

// System runs plans for a search.
type System struct {
	// Run runs a plan. It fails if it breaks the promise that the search is about.
	Run func(p faults.Plan, ask Ask) (s Seen, fails bool)

	// Together runs several plans at once, and has an answer for each; nil: it cannot.
	Together func(plans []faults.Plan, ask Ask) []Answer

	// Drawn is a plan whose faults are drawn with those that struck in a list.
	Drawn func(p faults.Plan) (faults.Plan, bool)

	// Listed is a failing plan with the operations that its clients ask in a list; false: they cannot
	// read one.
	Listed func(p faults.Plan) (faults.Plan, bool)

	// Timed is a failing plan with times in place of the records that its faults follow; nil: there is none.
	Timed func(p faults.Plan, failure Seen) (faults.Plan, bool)

	// Races lists the suspects of a failing plan with stalls, the likeliest first; nil: they are not known.
	Races func(p faults.Plan, failure Seen) []Race

	// Occasions runs a plan for at most so many records, or any number if that is 0. It lists those of the fault
	// phase in the order of time, and says what the run has cost. nil: they are not known.
	Occasions func(p faults.Plan, records uint64) (all []Occasion, took uint64)

	// Worlds are parameters of small worlds, the smallest first, and Smaller those that are one step
	// smaller than some. Machines counts who is in a world.
	Worlds, Smaller func(params []faults.Param) [][]faults.Param
	Machines        func(params []faults.Param) (servers, clients int)

	// Bounds limit how the faults of a candidate may differ from those of the failing plan.
	Bounds faults.Bounds
}

// Ask is how much of a run is wanted. The zero Ask is the whole run, as a replay of the plan shows it.
type Ask struct {
	Quick   bool   // a first impression will do
	Records uint64 // at most; 0: any number

	Excerpt *faults.Excerpt // the scenes to play, in a plan that lists no faults

	// AnyModel counts a failure outside the fault model too. For a model, faults that follow records all overlap.
	AnyModel bool
}

// Seen is a failure, and what came before.
type Seen struct {
	At      sim.Time
	Records uint64         // up to there; of a run that stands still, up to the end of one round
	Asked   []faults.Quota // operations that clients had begun
	Took    uint64         // records of the whole run: what it cost
	Costly  bool           // Took is far more than the run's own records, as with guests
	Open    bool           // there was no failure, but no verdict either
	Outside bool           // the plan is outside the fault model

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
	Better func(p faults.Plan, s Seen, runs int) // called whenever there is a smaller failure; may be nil

	// KeepClients leaves a drawn workload drawn, and only lowers its quotas. The result may be larger than
	// with a list, but the code that chooses the operations still runs.
	KeepClients bool
}

// Found is a small failure.
type Found struct {
	Plan   faults.Plan
	Seen   Seen
	Before Size // of the failure that the search began with
	Runs   int

	// Least reports whether nothing single can go; false when the budget ran out first, or the search was
	// stopped.
	Least bool

	// CutShort reports that the search did not end by itself: it was stopped, or the budget ended single
	// removals, or many faults are left and it ended the passes that remove many at once. Stopped says that SearchOptions.Stop ended it.
	CutShort, Stopped bool

	Budget uint64 // that the search had
}

// Size is how much there is to a failure.
type Size struct {
	Faults     int    `json:"faults"`     // and overrides
	Operations int    `json:"operations"` // begun before the failure
	Records    uint64 `json:"records"`    // up to there
}

// String is the size in a line: 1 fault, 3 operations, 176 records.
func (s Size) String() string {
	return fmt.Sprintf("%s, %s, %s", count(s.Faults, "fault"), count(s.Operations, "operation"), count(int(s.Records), "record"))
}

func count(n int, what string) string {
	if n != 1 {
		what += "s"
	}
	return fmt.Sprintf("%d %s", n, what)
}

// Size is that of the failure.
func (f *Found) Size() Size {
	return Size{Faults: len(f.Plan.Faults) + len(f.Plan.Overrides), Operations: f.operations(), Records: f.Seen.Records}
}

// Small is what a person can take in at a glance: 6 faults and overrides, 8 operations, 500 records.
// Of a costly run it is 3 faults and 8 operations.
func (f *Found) Small() bool {
	s := f.Size()
	if f.Seen.Costly {
		return s.Faults <= 3 && s.Operations <= 8
	}
	return s.Faults <= 6 && s.Operations <= 8 && s.Records < 500
}

// operations counts those before the failure.
func (f *Found) operations() (n int) {
	if f.Plan.Workload != nil {
		return len(f.Plan.Workload.Calls)
	}
	for _, q := range f.Seen.Asked {
		n += q.Ops
	}
	return n
}

// weight is what a search lowers. A fault is worth 60 records, an operation or a stalled line 20.
func (f *Found) weight() int {
	records := int(min(f.Seen.Records, 1<<30))
	if f.Seen.Costly {
		records /= costlyRecords
	}
	n := 60*(len(f.Plan.Faults)+len(f.Plan.Overrides)) + 20*f.operations() + records
	for _, e := range f.Plan.Faults {
		if stall, ok := e.Fault.(faults.Stall); ok {
			n += 20 * len(stall.Lines)
		}
	}
	if !f.Plan.Calm {
		n += 60
	}
	return n
}

// Search looks for the smallest failure like the one of a plan whose faults are listed. It removes what
// can go; where much stays, other seeds, smaller worlds and large random reductions are tried too. The
// result is a function of plan, system and budget, unless it is stopped.
func Search(p faults.Plan, system System, o SearchOptions) (Found, error) {
	if p.Faults == nil {
		return Found{}, ErrDrawn
	}
	p = p.Clone()
	p.Expect, o.Width = nil, max(o.Width, 1)
	s := &searcher{System: system, o: o, seeds: 1, tried: map[string]bool{}, minimal: map[string]bool{}, ahead: map[string]Answer{}}
	seen, fails := s.ask(p, Ask{})
	if !fails {
		return Found{Plan: p, Runs: s.runs}, ErrHolds
	}
	s.best = Found{Plan: p, Seen: seen}
	budget := cmp.Or(o.Budget, DefaultBudget(seen.Costly))
	if seen.Costly {
		s.dearest = reruns.Dearest(budget)
		s.spent = min(s.spent, s.dearest)
	}
	if seen.Final { // the run that confirms the result is paid in advance
		s.spent *= 2
	}
	s.findShortcuts()
	first := s.best
	s.lightest = first.weight()
	if s.until = budget; seen.Costly {
		s.frugal()
	} else {
		s.thorough(first)
	}
	stopped := o.Stop != nil && o.Stop()
	least := s.minimal[fingerprint(s.best.Plan)] && !stopped
	s.tidy()
	least = s.confirm() && least
	f := s.best
	f.Before, f.Runs, f.Budget = first.Size(), s.runs, budget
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

// thorough is the search for a failure whose runs are cheap.
func (s *searcher) thorough(first Found) {
	s.shorten()
	if !s.within(opening, s.reduce) {
		s.within(s.share(60), s.leap)
		s.within(s.share(30), s.descend)
	}
	if !s.best.Small() {
		s.elsewhere(first)
	}
	if s.unfinished {
		s.descend()
	}
}

// shorten runs the passes that remove most faults at once. One that finds nothing leaves its share to the others.
func (s *searcher) shorten() {
	patience := s.share(20)
	if s.long() {
		patience = s.share(10)
	}
	s.whileGaining(s.share(60), patience, s.excerpts)
	s.within(s.share(40), s.condense)
	for _, pass := range []func(){s.fewerFaults, s.fewerKinds} {
		if s.long() {
			s.whileGaining(s.share(50), max(s.share(10), 2*s.best.Seen.Records+1), pass)
		}
	}
	s.within(s.share(60), s.condense)
}

// opening is after how many records single removals give way to leaps.
const opening = 1_000_000

// searcher is a search under way.
type searcher struct {
	System
	o          SearchOptions
	best       Found
	limited    bool // a failure shows in a run that ends soon after it
	quick      bool // and at first sight
	unfinished bool // single removals have not all been tried on the best
	seeds      int  // how many are tried for a plan
	starved    bool // the budget has ended a series of leaps
	tried      map[string]bool
	minimal    map[string]bool   // plans of which nothing single can go
	ahead      map[string]Answer // first impressions of what may be asked next
	trusted    []Found           // the best plans since the last that has run whole, which is the first
	dearest    uint64            // what a costly run counts for at most; 0: they are not costly
	lightest   int               // the weight last reported as better
	runs       int
	spent      uint64 // records
	until      uint64 // so many may be
	gained     uint64 // so many were when the pass began, or last found a smaller failure
	patience   uint64 // so many more may be after that; 0: any number
}

func (s *searcher) over() bool {
	return s.spent >= s.until || s.patience > 0 && s.spent >= s.gained+s.patience || s.o.Stop != nil && s.o.Stop()
}

// share is a percentage of the remaining budget, in records.
func (s *searcher) share(percent uint64) uint64 {
	return (s.until - min(s.spent, s.until)) / 100 * percent
}

// within runs a pass on at most so many records of the budget, and reports whether they were enough.
func (s *searcher) within(records uint64, pass func()) bool {
	end := s.until
	defer func() { s.until = end }()
	s.until = min(end, s.spent+records)
	pass()
	return !s.over()
}

// whileGaining is within for a pass that also ends when it has found nothing for so many records.
func (s *searcher) whileGaining(records, patience uint64, pass func()) {
	s.gained, s.patience = s.spent, max(patience, 1)
	s.within(records, pass)
	s.patience = 0
}

// limit is how many records a run may have that is to be smaller than the best.
func (s *searcher) limit() uint64 {
	records := s.best.Seen.Records
	if s.ownWorkload() { // with fewer faults the system gets more done by the time of its failure
		return records + records/2 + 50
	}
	return records + records/8 + 50
}

func (s *searcher) ask(p faults.Plan, a Ask) (Seen, bool) {
	seen, fails := s.Run(p.Clone(), a)
	s.count(seen)
	return seen, fails
}

// runCost is what a run costs beside its records.
const runCost = 20

func (s *searcher) count(seen Seen) {
	s.runs++
	cost := seen.Took + runCost
	if s.dearest > 0 {
		cost = min(cost, s.dearest)
	}
	s.spent += cost
}

// clamped is a candidate whose faults are within the bounds.
func (s *searcher) clamped(p faults.Plan) faults.Plan {
	if p.Faults != nil {
		p.Faults = s.Bounds.Clamp(p.Faults, s.best.Plan.Faults)
	}
	return p
}

// try runs a candidate, under other seeds too, and keeps it if it fails and weighs less, or no more
// than slack above the best.
func (s *searcher) try(p faults.Plan, slack int) bool {
	if s.seeds == 1 {
		return s.tryOne(p, slack)
	}
	seeds := make([]faults.Plan, s.seeds)
	for k := range seeds {
		seeds[k] = p
		seeds[k].Seed += uint64(k)
	}
	for k, p := range seeds {
		if k%s.o.Width == 0 {
			s.foresee(seeds[k:], s.most())
		}
		if s.tryOne(p, slack) {
			return true
		}
	}
	return false
}

// first tries candidates until one is kept.
func (s *searcher) first(candidates []faults.Plan, slack int) bool {
	for i, p := range candidates {
		if s.seeds == 1 && i%s.o.Width == 0 {
			s.foresee(candidates[i:], s.most())
		}
		if s.try(p, slack) {
			return true
		}
	}
	return false
}

func (s *searcher) tryOne(p faults.Plan, slack int) bool { return s.tryUpTo(p, slack, s.most()) }

// tryUpTo tries a candidate under its own seed, for at most limit records; 0: any number.
func (s *searcher) tryUpTo(p faults.Plan, slack int, limit uint64) bool {
	if s.over() {
		return false
	}
	p = s.clamped(p)
	name := fingerprint(p)
	if s.tried[name] {
		return false
	}
	s.tried[name] = true
	seen, fails := s.glance(p, limit)
	f := Found{Plan: p, Seen: seen}
	if !fails {
		return false
	}
	shorter := cut(p, seen)
	if f.Plan = shorter; f.weight() >= s.best.weight()+slack {
		return false
	}
	if seen.Final && (p.Quotas == nil || slices.Equal(p.Quotas, shorter.Quotas)) { // a client that ends sooner may change the run
		p.Faults = shorter.Faults
		s.trust(Found{Plan: p, Seen: seen})
		return true
	}
	for _, p := range []faults.Plan{shorter, p} { // what came later may have kept the run going
		seen, fails := s.ask(p, Ask{})
		if f := (Found{Plan: p, Seen: seen}); fails && f.weight() < s.best.weight()+slack {
			s.trusted = nil
			s.keep(f)
			return true
		}
	}
	return false
}

// trust keeps a failure of which only a first impression is known.
func (s *searcher) trust(f Found) {
	s.trusted = append(s.trusted, s.best)
	s.keep(f)
}

// confirm runs the best plan whole if that has not been done, and goes back to earlier ones until one fails.
// It reports whether the best plan has stayed.
func (s *searcher) confirm() (stayed bool) {
	for i, earlier := range slices.Backward(s.trusted) {
		if seen, fails := s.ask(s.best.Plan, Ask{}); fails {
			s.best.Seen = seen
			return i == len(s.trusted)-1
		}
		s.best = earlier
		if s.o.Stop != nil && s.o.Stop() { // the first needs no rerun
			s.best = s.trusted[0]
			break
		}
	}
	return len(s.trusted) == 0
}

func (s *searcher) keep(f Found) {
	better := f.weight() < s.lightest || s.dearest > 0 && len(f.Plan.Faults) < len(s.best.Plan.Faults)
	s.best, s.lightest, s.gained = f, min(s.lightest, f.weight()), s.spent
	if better && s.o.Better != nil {
		s.o.Better(f.Plan.Clone(), f.Seen, s.runs)
	}
}

// cut drops what comes after a failure.
func cut(p faults.Plan, seen Seen) faults.Plan {
	p = p.Clone()
	p.Faults = slices.DeleteFunc(p.Faults, func(e faults.Entry) bool { return e.After.Subject == 0 && e.At > seen.At })
	if p.Workload != nil {
		p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return c.At > seen.At })
		return p
	}
	p.Quotas = seen.Asked
	return p
}
