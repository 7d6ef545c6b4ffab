package reduce

import (
	"cmp"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/run/extent"
	"distsim/internal/run/reenact"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reorder"
)

// Minimize looks for the simplest plan that violates a property as a finished run did. It first looks for a plain
// one: calm, without overrides, and with at most three faults. Of those it prefers few faults, then few operations.
//
// While more than four faults are left, it makes further attempts, up to Options.Effort; see attempts.go.
//
// If it finds no plain plan, it looks for a plan with as few steps as possible. A step is a delivery, a timer, a crash or a restart.
// That plan fixes their order with overrides and pauses, within the fault model. While it is long, Minimize makes further
// searches. The largest has twice Options.Budget, and all have about ten times that. It is the result unless it shows more faults.
//
// For a run with guests it is [Reduce].
func Minimize(s Subject, failing *run.Result, property string, count FaultCount, o Options) (shrink.Found, error) {
	if e := failing.Plan.Expect; o.KeepShrunk && failing.Cost().Lingers && e != nil && !e.Edited && e.Original != "" {
		return asSaved(s, failing, property)
	}
	if !failing.Takes().Orders || property == run.HangProperty || failing.Plan.Faults == nil {
		return Reduce(s, failing, property, o)
	}
	o.Budget = cmp.Or(o.Budget, shrink.DefaultBudget(false))
	m := &minimizer{judge: newJudge(s, failing, property), count: count, o: o, given: failing.Plan.Quotas}
	first := m.consider(failing.Plan, nil)
	if first == nil {
		return shrink.Found{Plan: failing.Plan}, shrink.ErrHolds
	}
	before, stepsBefore, anomaly := first.Size(), first.Steps, m.alike
	m.converged = o.KeepShrunk && isShrunk(failing.Plan, first.Steps)
	if !m.converged {
		first = m.begin(first)
		m.rule = m.quotaRule(first.run)
		m.seekPlain(first)
	}
	if m.alike != anomaly {
		first = m.best
	}
	m.refined = first.Steps
	if !m.converged && !m.stopped() {
		m.search(first)
	}
	m.preferFewFaults()
	if first.isPinned() && m.mayAttempt() && m.shownFaults(m.best) > ReadableFaults {
		m.attempt(newAttempts(m, first))
		m.preferFewFaults()
	}
	f := m.best.Found
	f.Before, f.StepsBefore, f.Runs, f.Budget = before, stepsBefore, m.runs, o.Budget
	if m.fewFaults != nil && m.fewFaults != m.best {
		f.Unpinned = &m.fewFaults.Found
	}
	f.Stopped, f.Another = m.stopped(), m.alike != anomaly
	f.CutShort = f.Stopped || m.starved || !m.converged && (f.Steps > 2*short || f.Steps == stepsBefore)
	if m.attempted && !f.Stopped { // more work is worth it only if the report cannot test all faults
		f.CutShort, f.Budget = m.shownFaults(m.best) > testable, o.Budget+o.Effort
	}
	return f, nil
}

// isFinal reports whether no pinned schedule would be preferred to a failure, which may be nil.
func (m *minimizer) isFinal(f *failure) bool {
	return f != nil && !m.o.FewestSteps && (IsPlain(f.Plan) || f.Size().Faults == 0)
}

// preferFewFaults makes the failure that pins no schedule the result, if it shows fewer faults.
func (m *minimizer) preferFewFaults() {
	if few := m.fewFaults; few != nil && few != m.best && !m.o.FewestSteps && (few.Size().Faults == 0 || m.shownFaults(few) < m.shownFaults(m.best)) {
		m.keep(few)
	}
}

// seekPlain looks for a plain plan. Further attempts follow at once, unless the search of schedules is more promising.
func (m *minimizer) seekPlain(first *failure) {
	if first.isPinned() {
		m.simplify(first, nil)
		return
	}
	a := newAttempts(m, first)
	a.anyAnomaly = m.o.AnyAnomaly
	defer a.cancel()
	m.simplify(first, a.prepare)
	if m.mayAttempt() {
		m.attempt(a)
	}
}

func (m *minimizer) mayAttempt() bool {
	return m.o.Effort > 0 && m.fewFaults != nil && hasManyFaults(&m.fewFaults.Found) && !m.scripted && !m.stopped()
}

// attempt improves the failure that pins no schedule. A plain plan ends the search.
func (m *minimizer) attempt(a *attempts) {
	defer a.cancel()
	a.best = m.fewFaults
	m.attempted = a.run()
	m.fewFaults = a.best
	if m.isFinal(a.best) {
		m.converged = true
		m.keep(a.best)
	}
}

// A FaultCount says how many faults the report of a failure will list, or 0 and false if it cannot tell. It may repeat the run.
// The caller of Minimize supplies it, because reports are a later stage.
type FaultCount func(again func(faults.Plan, run.Options) (*run.Result, error), r *run.Result, property string) (n int, ok bool)

// short is how many steps a counterexample may have for the search to look no further.
const short = 50

// isShrunk reports whether a plan of so many steps has been minimized, or has been shrunk in another way and is plain or short.
func isShrunk(p faults.Plan, steps int) bool {
	e := p.Expect
	return e != nil && !e.Edited && (e.Unpinned != nil || e.Near.Of > 0 && (IsPlain(p) || steps <= short))
}

// asSaved is the result of an earlier search, without another run.
func asSaved(s Subject, failing *run.Result, property string) (shrink.Found, error) {
	seen, fails := NewJudge(s, failing, property).Seen(failing)
	if !fails {
		return shrink.Found{Plan: failing.Plan}, shrink.ErrHolds
	}
	f := shrink.Found{Plan: failing.Plan, Seen: seen, Runs: 1}
	f.Before = f.Size()
	return f, nil
}

// A minimizer decides which failures have their schedules minimized, and keeps the shortest result.
type minimizer struct {
	*judge
	count     FaultCount
	o         Options
	converged bool // some search has ended before its budget
	starved   bool // the budget was too small for the search of a plain plan
	patient   bool // candidates get the whole extra time for late work; otherwise only the result does
	scripted  bool // no model covers the faults, so no others may replace them
	attempted bool // the first search has left many faults, and further ones have followed
	runs      int
	best      *failure
	fewFaults *failure // the simplest that pins no schedule; may be nil
	refined   int      // the steps from which refine has last started
	rule      quotaRule
	price     int            // of a fault, for searches of schedules
	given     []faults.Quota // of the first failure
}

// A failure is a run that the ordinary scheduler has made, with all its phases and checks.
type failure struct {
	shrink.Found
	run *run.Result
}

// isPinned reports whether a planner has ordered single messages.
func (f *failure) isPinned() bool { return len(f.Plan.Overrides) > 0 }

func (m *minimizer) stopped() bool { return m.o.Stop != nil && m.o.Stop() }

func (m *minimizer) longerThan(steps int) bool { return m.best.Steps > steps && !m.stopped() }

// begin first asks whether the failure needs any fault. It returns the run to shrink, which has none if that is so.
func (m *minimizer) begin(first *failure) *failure {
	finding := found(first.run, m.property)
	m.faultless = auditsAnyWork(first.run, finding)
	m.patient = finding.Verdict != checker.Stalled
	bare := m.withoutFaults(first.run)
	if bare == nil {
		return first
	}
	m.faultless = m.faultless || expectsAllWork(first.run, finding) || isOfOneStep(first.run, finding)
	m.keep(bare)
	return bare
}

// simplify looks for a plain plan. One of those ends the search, and so do faults that no model covers.
func (m *minimizer) simplify(first *failure, whileSlow func()) {
	from := first.run
	if earlier := m.unpinned(first); earlier != nil {
		from = earlier
	}
	x := newSimplifier(m, from)
	x.whileSlow = whileSlow
	small, err := x.simplify()
	if err != nil {
		return
	}
	m.runs += small.Runs
	m.starved = small.CutShort
	rule, anomaly := m.rule, m.alike
	m.alike = x.whole.alike
	m.fewFaults = m.consider(small.Plan, nil)
	if m.fewFaults == nil {
		m.alike = anomaly
	}
	if m.fewFaults == nil && (m.rule != rule || !m.patient) {
		m.patient = m.patient || m.rule == rule // in that plan the work was only late
		m.simplify(first, whileSlow)
		return
	}
	m.scripted = first.run.OutsideModel != nil || first.run.Bounds.Script && len(first.Plan.Faults) > 0
	m.converged = m.scripted || m.isFinal(m.fewFaults)
	if m.fewFaults != nil && (m.converged || m.alike != anomaly) {
		m.keep(m.fewFaults)
	}
}

// testable is how many faults an outline can test.
const testable = 8

// shownFaults counts the faults that the report of a failure lists.
func (m *minimizer) shownFaults(f *failure) int {
	if n, ok := m.count(m.Run, f.run, m.property); ok {
		return n
	}
	return f.Size().Faults
}

// unpinned is the run of the plan that a minimized one has kept, if that has the failure.
func (m *minimizer) unpinned(f *failure) *run.Result {
	e := f.run.Plan.Expect
	if e == nil || e.Unpinned == nil {
		return nil
	}
	plan := e.Unpinned.Clone()
	plan.Scenario = f.Plan.Scenario
	r, err := m.Run(plan, run.Options{Records: true})
	if err != nil || !m.has(r) {
		return nil
	}
	return r
}

// search minimizes the schedule of the first failure. While the result is long, it starts again from other failures.
func (m *minimizer) search(first *failure) {
	const enough = 3_000_000 // a fresh start then gains more than a longer search
	share := max(min(m.o.Budget, enough), m.o.Budget/4)
	small := m.fewFaults
	defer func() { m.starved = m.starved && !m.converged }()
	tried := small != nil && small.Steps <= max(first.Steps/2, short)
	if tried {
		m.schedule(small, share/3*2)
	}
	if !tried || m.longerThan(short) {
		m.schedule(first, 2*share)
	}
	m.refine(share / 2)
	if m.longerThan(2*short) || !m.converged && m.longerThan(first.Steps/2) {
		m.schedule(m.reduced(first), share)
	}
	m.refine(share / 3)
	m.fewerFaults(share / 2)
}

// faultPrice is how many steps a short schedule may gain to lose a fault.
const faultPrice = 4

// fewerFaults searches again with a price for faults, if the result is short and has many. A schedule may have bought
// a few steps with them, as by losing the requests of an operation that does not matter.
func (m *minimizer) fewerFaults(budget uint64) {
	total := func(f *failure) (faults, weight int) {
		faults, _ = m.count(m.Run, f.run, m.property)
		return faults, f.Steps + faultPrice*faults
	}
	best := m.best
	faults, least := total(best)
	if m.longerThan(short) || !best.run.Minimized.Found {
		return
	}
	m.price = faultPrice
	for round := 0; round < 3 && faults > plainFaults+1; round++ {
		f := m.schedule(best, budget)
		if f == nil || m.stopped() {
			break
		}
		n, weight := total(f)
		if weight >= least || n >= faults {
			break
		}
		best, faults, least = f, n, weight
	}
	m.keep(best)
}

// refine starts again from the best result, while that is long and a search gains a tenth.
func (m *minimizer) refine(budget uint64) {
	const most = 3
	for i := 0; i < most && m.longerThan(short) && m.best.run.Minimized.Found && m.best.Steps < m.refined-m.refined/10; i++ {
		m.refined = m.best.Steps
		m.schedule(m.best, budget)
	}
}

// reduced is a failure with fewer faults and operations, perhaps in a smaller world. It may be nil.
func (m *minimizer) reduced(from *failure) *failure {
	o := m.o
	o.Better = nil
	small, err := removeOnly(m.Subject, from.run, m.property, o)
	if err != nil {
		return nil
	}
	m.runs += small.Runs
	m.converged = m.converged || !small.CutShort
	f := m.consider(small.Plan, nil)
	if f != nil && (m.fewFaults == nil || simpler(&f.Found, &m.fewFaults.Found)) {
		m.fewFaults = f
	}
	return f
}

// schedule minimizes the schedule of a failure, and returns the result as consider does.
func (m *minimizer) schedule(from *failure, budget uint64) *failure {
	if from == nil || m.stopped() {
		return nil
	}
	ask := &run.Minimize{
		Search: reorder.Search, Property: m.property, Budget: budget, Salt: uint64(m.runs), Stop: m.o.Stop, FaultPrice: m.price,
		Restrictions: reenact.Restrictions{AllOrNone: m.rule == zeroQuotas, NoQuotas: m.rule == noQuotas, Least: map[string]time.Duration{}},
	}
	for kind, least := range m.bounds.Least {
		ask.Least[string(kind)] = least
	}
	plan := from.Plan
	plan.Semantics = faults.Semantics
	rule := m.rule
	f := m.consider(plan, ask)
	if f == nil && m.rule != rule {
		return m.schedule(from, budget)
	}
	return f
}

// consider runs a plan, or with ask the one that it is minimized to. It returns nil unless that has the failure.
// If its quotas are to blame, the rule for them becomes stricter.
func (m *minimizer) consider(plan faults.Plan, ask *run.Minimize) *failure {
	r, err := m.Run(plan, run.Options{Records: true, Shortcuts: run.Shortcuts{Minimize: ask}})
	if err != nil {
		return nil
	}
	m.runs += 1 + r.Minimized.Runs
	m.converged = m.converged || r.Minimized.Converged && r.Minimized.Found
	finding := found(r, m.property)
	if finding == nil || !m.same(r, finding) || ask != nil && !r.Minimized.Found {
		return nil
	}
	if len(r.Plan.Quotas) > 0 && !slices.Equal(r.Plan.Quotas, m.given) && m.harms(r, r.Plan.Quotas) {
		m.rule = min(m.rule+1, noQuotas)
		return nil
	}
	f := &failure{run: r}
	f.Plan, f.Steps = r.Plan.Clone(), len(extent.Steps(r, finding))
	f.Plan.Expect = nil
	m.before(r, finding, &f.Seen)
	if m.best == nil || f.weight() <= m.best.weight() {
		m.keep(f)
	}
	return f
}

// keep makes a failure the result so far.
func (m *minimizer) keep(f *failure) {
	if m.best != nil && m.best != f && m.o.Better != nil {
		m.o.Better(f.Plan.Clone(), f.Seen, m.runs)
	}
	m.best = f
}

// weight lets a fault count for a step, except for the pauses with which a minimized plan silences idle nodes.
func (f *failure) weight() int {
	n := f.Steps
	for _, e := range f.Plan.Faults {
		if e.Fault.Kind() != "pause" || !f.run.Minimized.Found {
			n++
		}
	}
	return n
}
