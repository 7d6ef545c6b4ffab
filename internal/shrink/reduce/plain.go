package reduce

import (
	"cmp"
	"slices"
	"sort"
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

// simplicity orders failures: a plain one first, then by their faults, their operations and their records.
func simplicity(f *shrink.Found) []uint64 {
	size, class := f.Size(), uint64(1)
	if IsPlain(f.Plan) {
		class = 0
	}
	if !f.Plan.Calm { // it has faults that the plan does not list
		size.Faults += 2
	}
	return []uint64{class, uint64(size.Faults), uint64(size.Operations), size.Records}
}

func simpler(a, b *shrink.Found) bool { return slices.Compare(simplicity(a), simplicity(b)) < 0 }

// hasFewerFaults is also true if only a is plain.
func hasFewerFaults(a, b *shrink.Found) bool {
	return slices.Compare(simplicity(a)[:2], simplicity(b)[:2]) < 0
}

// A simplifier looks for a plain plan with the failure of a run. Its result never has more faults than that run.
type simplifier struct {
	brief, whole *judge
	failing      *run.Result
	o            Options

	best     shrink.Found // confirmed by a whole run
	glance   shrink.Ask   // the least of a run that shows the failure
	unit     uint64       // the budget of the first stage; the others get parts of it
	wait     uint64       // the records of the failing run between its fault phase and its violation
	spent    uint64
	runs     int
	removing uint64 // the work of shrink.Search, which has budgets of its own
	cut      bool   // the latest search of reduce has ended for lack of budget

	seed, draws uint64 // that growers have used

	isFurther bool   // it makes an attempt, after the first search of a failure
	whileSlow func() // is called now and then while growing is slow and many faults are left; may be nil
}

// leastCost is what a run counts for at least, in records: its world must be built, even if its plan does not fit.
const leastCost = 200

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
		j.shrinks, j.quotas, j.faultless = len(failing.Plan.Quotas) == 0, m.rule, m.faultless
		return j
	}
	x := &simplifier{brief: judgeOf(m.BriefFor(failing)), whole: judgeOf(m.Subject), failing: failing, o: m.o}
	if !m.patient {
		x.whole = x.brief
	}
	x.unit, x.o.Better = plainBudget(m.o.Budget, failing.Work()), nil
	x.o.Stop = func() bool { return m.stopped() || IsPlain(x.best.Plan) && m.o.Enough != nil && m.o.Enough() }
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
	x.glance = x.cheapestAsk()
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

// cheapestAsk is the least of a run that shows the failure.
func (x *simplifier) cheapestAsk() shrink.Ask {
	records := x.best.Seen.Records
	for _, ask := range []shrink.Ask{{Quick: true, Records: records + records/8 + 50}, {Quick: true}} {
		if _, fails := x.ask(x.brief, x.best.Plan, ask); fails {
			return ask
		}
	}
	return shrink.Ask{}
}

// search grows plans with fewer faults, and removes from each what can go. It then polishes the best one. Removing comes
// first only for a run with few faults, since with many it costs most and gains least.
func (x *simplifier) search() {
	const manyFaults, tooMany = 20, 320
	x.shorten()
	if x.unit < leastCost { // it pays for no run
		x.cut = true
		return
	}
	x.allowForWait()
	removed := uint64(0) // the budget that removing has had for the best plan
	remove := func(budget uint64) {
		x.reduce(budget)
		if len(x.best.Plan.Faults) <= plainFaults+1 && x.recast(x.unit/2) {
			x.reduce(x.unit / 6)
		}
		removed = budget
	}
	if x.isFurther { // the first search has tried to remove faults from this plan
		removed = x.unit
	}
	if x.best.Size().Faults <= manyFaults && removed == 0 {
		remove(x.unit)
	} else if len(x.best.Plan.Overrides) == 0 {
		x.dropLateFaults()
	}
	var g *grower
	for over := x.until(x.growth()); !IsPlain(x.best.Plan) && !x.whole.bounds.Script && !over(); {
		if x.whileSlow != nil && x.spent > 2*usualUnit && hasManyFaults(&x.best) {
			x.whileSlow()
		}
		if g == nil {
			g = newGrower(x)
		}
		switch {
		case g.grow(x.unit):
			x.keepAnomaly()
			remove(min(x.unit, usualUnit) / 3)
		case removed < x.unit && x.best.Size().Faults <= tooMany:
			x.allowAnomalies(false)
			remove(x.unit)
		default:
			x.allowAnomalies(x.best.Size().Faults > plainFaults)
			continue
		}
		if x.best.Size().Faults <= fewFaults { // such a run tells more about the failure than the first
			g = nil
		}
	}
	x.allowAnomalies(false)
	if len(x.best.Plan.Overrides) > 0 || len(x.best.Plan.Faults) > fewFaults || x.stopped() {
		return
	}
	// Some faults may only delay the clients until another one begins.
	for g = newGrower(x); IsPlain(x.best.Plan) && g.most > 0 && g.grow(uint64(g.most)*x.unit/2); g = newGrower(x) {
		x.reduce(x.unit / 6)
	}
	if g.vary(x.unit) {
		x.reduce(x.unit / 6)
	} else if IsPlain(x.best.Plan) { // a change that gains nothing may leave a fault needless
		x.fewerFaults(x.unit / 6)
	}
}

// dropLateFaults bisects for the last fault that is needed. A run is unchanged up to the first fault that is removed.
func (x *simplifier) dropLateFaults() {
	p, all := x.best.Plan, x.best.Plan.Faults
	needed := sort.Search(len(all), func(n int) bool {
		if x.stopped() {
			return false
		}
		p.Faults = all[:n]
		_, fails := x.ask(x.brief, p, x.glance)
		return fails
	})
	p.Faults = all[:needed]
	x.try(p, 0)
}

// growth is the budget of growing. A failure that a planner has found by ordering single messages seldom has a plain plan.
func (x *simplifier) growth() uint64 {
	if len(x.failing.Plan.Overrides) > 0 {
		return max(2*x.unit, x.o.Budget/4)
	}
	return max(5*x.unit, x.o.Budget/2)
}

// allowAnomalies lets any anomaly of the property count, if Options.AnyAnomaly does. A long history may show a common bug
// by a rare anomaly.
func (x *simplifier) allowAnomalies(on bool) {
	e := found(x.failing, x.whole.property).Evidence
	on = on && x.o.AnyAnomaly && cmp.Or(e.OwnAnomaly, e.Anomaly) != ""
	x.brief.any, x.whole.any = on, on
}

// keepAnomaly makes that of the best plan the one to preserve.
func (x *simplifier) keepAnomaly() {
	if !x.whole.any {
		return
	}
	x.allowAnomalies(false)
	x.whole.result(x.best.Plan, run.Options{}, func(r *run.Result) {
		if f := found(r, x.whole.property); f != nil {
			x.brief.alike, x.whole.alike = signature(f), signature(f)
		}
	})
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

// reduce removes faults, runs the search of [Reduce], and then removes the faults that only made its result shorter.
func (x *simplifier) reduce(budget uint64) {
	x.fewerFaults(budget / 4)
	if x.stopped() {
		return
	}
	o := x.o
	o.Budget, o.FaultsFirst = budget, true
	small, err := shrink.Search(x.best.Plan, x.brief.system(), o)
	x.runs += small.Runs
	x.removing += small.Work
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
