package reduce

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/run/injected"
	"distsim/internal/shrink"
	"distsim/internal/shrink/ddmin"
)

// plainFaults is how many faults a plain plan has at most.
const plainFaults = 3

// IsPlain reports whether a plan is calm, has no overrides, and lists at most three faults. Those are then all that goes wrong.
func IsPlain(p faults.Plan) bool {
	return p.Calm && p.Faults != nil && len(p.Overrides) == 0 && p.Reseed == nil && len(p.Faults) <= plainFaults
}

// simpler orders failures: a plain one first, then by their faults, their operations and their records.
func simpler(a, b *shrink.Found) bool {
	key := func(f *shrink.Found) []uint64 {
		size, class := f.Size(), uint64(1)
		if IsPlain(f.Plan) {
			class = 0
		}
		if !f.Plan.Calm { // it has faults that the plan does not list
			size.Faults += 2
		}
		return []uint64{class, uint64(size.Faults), uint64(size.Operations), size.Records}
	}
	return slices.Compare(key(a), key(b)) < 0
}

// A simplifier looks for a plain plan with the failure of a run. Its result never has more faults than that run.
type simplifier struct {
	brief, whole *judge
	failing      *run.Result
	o            Options

	best   shrink.Found // confirmed by a whole run
	glance shrink.Ask   // the least of a run that shows the failure
	unit   uint64       // the budget of the first stage; the others get parts of it
	wait   uint64       // the records of the failing run between its fault phase and its violation
	spent  uint64
	runs   int
	cut    bool // the latest search of reduce has ended for lack of budget
}

// usualUnit is that of a simplifier, unless its budget is small or its runs are long.
const usualUnit = 600_000

// plainBudget is the unit of a simplifier, given the budget of the whole search and the work of the failing run.
func plainBudget(budget, work uint64) uint64 {
	const fewRuns, share = 40, 16
	return min(max(usualUnit, budget/share, fewRuns*work), budget/2+1)
}

func newSimplifier(m *minimizer, failing *run.Result) *simplifier {
	judgeOf := func(s Subject) *judge {
		j := newJudge(withoutProofs(s, failing, m.property), failing, m.property)
		j.shrinks, j.quotas, j.faultless, j.any = len(failing.Plan.Quotas) == 0, m.rule, m.faultless, m.any
		return j
	}
	x := &simplifier{brief: judgeOf(m.BriefFor(failing)), whole: judgeOf(m.Subject), failing: failing, o: m.o}
	if !m.patient {
		x.whole = x.brief
	}
	x.unit, x.o.Better = plainBudget(m.o.Budget, failing.Work()), nil
	x.o.Stop = func() bool { return m.stopped() || m.hurries(&x.best) }
	return x
}

// withoutProofs is a subject whose runs end where they stall, if a run has violated a property before any stall.
func withoutProofs(s Subject, failing *run.Result, property string) Subject {
	f := found(failing, property)
	stallsFirst := func(x run.Finding) bool {
		return x.Verdict == checker.Stalled && (f.Seq == 0 || x.Seq != 0 && x.Seq <= f.Seq)
	}
	if f == nil || f.Verdict == checker.Stalled || slices.ContainsFunc(failing.Findings, stallsFirst) {
		return s
	}
	inner := s.Run
	s.Run = func(p faults.Plan, o run.Options) (*run.Result, error) {
		o.Shortcuts.NoProof = true
		return inner(p, o)
	}
	return s
}

// simplify returns the simplest failure that it finds, which may be the given one.
func (x *simplifier) simplify() (shrink.Found, error) {
	failing := x.failing
	first, fails := x.confirmed(failing.Plan)
	if !fails {
		return shrink.Found{Plan: failing.Plan}, shrink.ErrHolds
	}
	x.best = first
	x.glance, _ = x.brief.cheapestAsk(first.Plan, first.Seen)
	x.search()
	if held := x.best; x.whole.chaos > 0 {
		x.hold(0)
		x.shorten()
		if simpler(&held, &x.best) {
			x.best = held
		}
	}
	if p := x.best.Plan; len(p.Faults) == 0 && x.best.Size().Operations == 0 && p.MinChaos > x.untilFailure() {
		p.MinChaos = x.untilFailure()
		x.try(p, 0)
	}
	f := x.best
	f.Before, f.Runs, f.Budget = first.Size(), x.runs, x.o.Budget
	f.CutShort = x.cut && !x.isSimple() && x.unit < max(usualUnit, 10*failing.Work())
	return f, nil
}

// search removes what it can, and then looks for the failure in other runs. For a run with many faults it first grows
// a new plan, since removing those one by one costs most and gains least.
func (x *simplifier) search() {
	const fewFaults, manyFaults, tooMany = 16, 20, 320
	x.shorten()
	x.allowForWait()
	s, count := newStager(x.best, x.pool(), x.failing.Servers, x.failing.Clients), x.best.Size().Faults
	s.base.Quotas = x.failing.Plan.Quotas
	switch {
	case count > manyFaults && x.grow(s, x.unit):
		x.reduce(x.unit / 3)
	case count <= manyFaults:
		x.fewerFaults(x.unit / 4)
		x.reduce(x.unit)
	case count <= tooMany:
		x.reduce(x.unit)
	}
	if !IsPlain(x.best.Plan) && (x.grow(s, 2*x.unit) || x.restage(s, plainFaults, 3*x.unit/2)) {
		x.reduce(x.unit / 3)
	}
	if len(x.best.Plan.Faults) <= plainFaults+1 && x.recast(x.unit/2) {
		x.reduce(x.unit / 6)
	}
	if len(x.best.Plan.Overrides) > 0 {
		return
	}
	// Some faults may only delay the clients until another one begins.
	if p := x.best.Plan; IsPlain(p) && len(p.Faults) > 1 && x.restage(newStager(x.best, p.Faults, nil, nil), len(p.Faults)-1, x.unit/3) {
		x.reduce(x.unit / 6)
	}
	if len(x.best.Plan.Faults) <= fewFaults && x.vary(s, x.unit) {
		x.reduce(x.unit / 6)
	} else if IsPlain(x.best.Plan) { // a change that gains nothing may leave a fault needless
		x.fewerFaults(x.unit / 6)
	}
}

// allowForWait prepares for a failure that shows only after the fault phase, as a stall does. Candidates get the records
// for that wait. Their fault phase also lasts until their faults have ended, so that no operation is needed only to prolong it.
func (x *simplifier) allowForWait() {
	r, f := x.failing, found(x.failing, x.whole.property)
	i := slices.IndexFunc(r.Phases, func(p run.Phase) bool { return p.Name == "chaos" })
	if i < 0 || f.Verdict != checker.Stalled && (len(f.Ops) > 0 || f.At <= r.Phases[i].To) {
		return
	}
	phase := r.Phases[i]
	for _, record := range r.Trace.Records() {
		if record.At > phase.To && record.Seq <= x.best.Seen.Records {
			x.wait++
		}
	}
	x.hold(time.Duration(phase.To - phase.From))
	if !x.try(x.best.Plan, 0) {
		x.hold(0)
	}
}

// hold keeps the fault phase of candidates open for up to some time.
func (x *simplifier) hold(chaos time.Duration) { x.brief.chaos, x.whole.chaos = chaos, chaos }

// shorten drops the operations after the failure, and the idle time that only some seeds have. Both would make every further run longer.
func (x *simplifier) shorten() {
	if young, aged := shrink.WithoutAge(x.best.Plan); aged {
		x.try(young, 0)
	}
	p := x.best.Plan.Clone()
	p.Settle, p.MinChaos, p.FullRecovery = 0, 0, false
	if !x.try(p, 0) {
		x.try(x.best.Plan, 0)
	}
}

func (x *simplifier) stopped() bool { return x.o.Stop() }

// until returns a function that reports whether some more records are spent.
func (x *simplifier) until(records uint64) func() bool {
	end := x.spent + records
	return func() bool { return x.spent >= end || x.stopped() }
}

func (x *simplifier) ask(j *judge, p faults.Plan, ask shrink.Ask) (shrink.Seen, bool) {
	seen, fails := j.run(p.Clone(), ask)
	x.runs++
	x.spent += max(seen.Took, leastCost)
	return seen, fails
}

// confirmed runs the whole of a plan.
func (x *simplifier) confirmed(p faults.Plan) (shrink.Found, bool) {
	p = x.whole.held(p)
	p.Expect = nil
	seen, fails := x.ask(x.whole, p, shrink.Ask{})
	return shrink.Found{Plan: p, Seen: seen}, fails
}

// try makes a plan the best one if it fails, if possible without its operations after the failure. A first run ends after so many records, unless that is 0
// or the failure needs the end of a run.
func (x *simplifier) try(p faults.Plan, records uint64) bool {
	if x.stopped() {
		return false
	}
	ask := x.glance
	if ask.Records > 0 {
		ask.Records = records
	}
	p.Faults = x.whole.bounds.Clamp(p.Faults, x.whole.original)
	seen, fails := x.ask(x.brief, p, ask)
	if !fails {
		return false
	}
	if p.Workload == nil && len(seen.Asked) > 0 {
		shorter := p
		shorter.Quotas = seen.Asked
		if f, fails := x.confirmed(shorter); fails {
			x.best = f
			return true
		}
	}
	f, fails := x.confirmed(p)
	if !fails {
		return false
	}
	x.best = f
	return true
}

// reduce runs the search of [Reduce], and then removes the faults that only made its result shorter.
func (x *simplifier) reduce(budget uint64) {
	if x.stopped() {
		return
	}
	o := x.o
	o.Budget, o.FaultsFirst = budget, true
	small, err := shrink.Search(x.best.Plan, x.brief.system(), o)
	x.runs += small.Runs
	if err != nil {
		return
	}
	before := x.best
	x.cut = small.CutShort
	if f, fails := x.confirmed(small.Plan); fails {
		x.best = f
		x.fewerFaults(budget / 4)
	}
	if simpler(&before, &x.best) {
		x.best = before
	}
}

// fewerFaults removes every fault that can go, whatever that does to the length of the run. Those that only prolong the
// fault phase give way to a MinChaos.
func (x *simplifier) fewerFaults(budget uint64) {
	over := x.until(budget)
	remove := func(plan faults.Plan) {
		ddmin.Least(plan.Faults, over, func(rest []faults.Entry) bool {
			plan.Faults = rest
			f, fails := x.confirmed(plan)
			if fails {
				x.best = f
			}
			return fails
		})
	}
	remove(x.best.Plan)
	plan := x.best.Plan
	plan.MinChaos = min(injected.Lasting(plan, nil), x.untilFailure())
	if plan.MinChaos > x.best.Plan.MinChaos {
		remove(plan)
	}
}

// untilFailure is a round length of a fault phase that includes the failure of the best plan.
func (x *simplifier) untilFailure() time.Duration {
	const step = 10 * time.Millisecond
	return time.Duration(max(x.best.Seen.At-x.best.Plan.Start, 0)).Truncate(step) + step
}
