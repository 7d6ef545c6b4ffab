package reduce

import (
	"context"
	"time"

	"distsim/internal/run"
	"distsim/internal/shrink"
)

// The time that growing takes varies widely with its seeds. So a failure that keeps many faults gets further attempts, each
// with other seeds. Their results count in the order of their numbers. Other processors only make the next ones ahead of
// time, so the plan is the same with any number of them.

// ReadableFaults is how many faults a report may keep without further attempts.
const ReadableFaults = 4

// perRecord is about the CPU time that an attempt takes for each record: half as much for a small protocol, and twice as
// much for a service on a library.
const perRecord = 3 * time.Microsecond

// DefaultEffort is the work of all attempts for one report.
const DefaultEffort = uint64(2 * time.Minute / perRecord)

// EffortFor is the work that takes about some CPU time.
func EffortFor(d time.Duration) uint64 { return uint64(d / perRecord) }

// MakeAttempt looks for a plain plan with the failure of another one. It returns false if the subject does not repeat that run.
func MakeAttempt(s Subject, a shrink.Attempt, stop func() bool) (out shrink.Attempted, ok bool) {
	const seedsEach = 1 << 20
	failing, err := s.Run(a.Failing.Clone(), run.Options{Records: true})
	if err != nil || failing.Hash != a.Hash || found(failing, a.Property) == nil {
		return out, false
	}
	m := &minimizer{judge: newJudge(s, failing, a.Property), o: Options{Budget: a.Budget, Stop: stop, AnyAnomaly: a.AnyAnomaly}}
	m.rule, m.faultless, m.patient = quotaRule(a.QuotaRule), a.Faultless, a.Patient
	x := newSimplifier(m, failing)
	x.isFurther, x.seed = true, a.Number*seedsEach
	small, _ := x.simplify() // after an error, that is the failing plan
	return shrink.Attempted{Plan: small.Plan, Anomaly: x.whole.alike, Runs: x.runs, Work: failing.Work() + x.spent + x.removing}, true
}

// attempts are those of one failure.
type attempts struct {
	m *minimizer

	// Odd attempts begin with the first failure, and even ones with the best so far, which may be a dead end.
	first, best *failure
	anyAnomaly  bool

	workers   int // 0 until they are needed
	elsewhere shrink.Elsewhere

	jobs     map[uint64]*job // by number
	running  int
	finished chan *job
}

// A job is an attempt on another goroutine.
type job struct {
	inputs
	cancel context.CancelFunc
	isOver bool // attempts.finished has delivered it

	result shrink.Attempted
	ok     bool
}

func newAttempts(m *minimizer, first *failure) *attempts {
	return &attempts{m: m, first: first, best: first, jobs: map[uint64]*job{}}
}

// findWorkers does nothing the second time.
func (a *attempts) findWorkers() {
	if a.workers > 0 {
		return
	}
	m := a.m
	a.workers = m.o.Width
	a.elsewhere = func(ctx context.Context, attempt shrink.Attempt) (shrink.Attempted, bool) {
		return MakeAttempt(m.Subject, attempt, func() bool { return ctx.Err() != nil })
	}
	if m.o.Workers != nil {
		a.workers, a.elsewhere = m.o.Workers()
	}
	a.workers = max(a.workers, 1)
	a.finished = make(chan *job, a.workers)
}

// run makes attempts until the best failure has few faults, or Options.Effort is spent. It returns false if it ends before that.
func (a *attempts) run() bool {
	m := a.m
	for number, work := uint64(1), uint64(0); work < m.o.Effort && hasManyFaults(&a.best.Found); number++ {
		result, ok := a.await(number)
		if !ok {
			return false
		}
		work += result.Work
		m.runs += result.Runs
		a.enter(result)
		if result.Overrun != "" && m.o.Overran != nil {
			m.o.Overran(result.Overrun)
		}
	}
	return true
}

func hasManyFaults(f *shrink.Found) bool { return f.Size().Faults > ReadableFaults }

// enter keeps a result that has fewer faults, if it fails in this process too.
func (a *attempts) enter(result shrink.Attempted) {
	m := a.m
	if !hasFewerFaults(&shrink.Found{Plan: result.Plan}, &a.best.Found) {
		return
	}
	anomaly, rule := m.alike, m.rule
	m.alike = result.Anomaly
	f := m.consider(result.Plan, nil)
	if f == nil {
		m.alike = anomaly
		m.patient = m.patient || m.rule == rule // in that plan the work was only late
		return
	}
	a.best = f
	if m.alike != anomaly {
		m.keep(f)
	}
}

// inputs are the parts of an attempt that can change during a search.
type inputs struct {
	from    *failure
	rule    quotaRule
	patient bool
}

func (a *attempts) inputsOf(number uint64) inputs {
	if number%2 == 0 {
		return inputs{a.best, a.m.rule, a.m.patient}
	}
	return inputs{a.first, a.m.rule, a.m.patient}
}

func (a *attempts) describe(number uint64) shrink.Attempt {
	m, in := a.m, a.inputsOf(number)
	return shrink.Attempt{
		Failing: in.from.Plan, Hash: in.from.run.Hash, Property: m.property, Number: number, Budget: m.o.Budget,
		QuotaRule: int(in.rule), Faultless: m.faultless, Patient: in.patient, AnyAnomaly: a.anyAnomaly,
	}
}

// await returns the result of an attempt, and makes it here if no worker can. It returns false if the search must end.
func (a *attempts) await(number uint64) (_ shrink.Attempted, ok bool) {
	const patience = 50 * time.Millisecond // between two calls of Options.Stop
	m := a.m
	a.findWorkers()
	for a.workers > 1 && !m.stopped() {
		a.launch(number, a.workers)
		if j := a.jobs[number]; j != nil && j.isOver {
			if j.ok {
				return j.result, true
			}
			break
		}
		select {
		case j := <-a.finished:
			a.end(j)
		case <-time.After(patience):
		}
	}
	if m.stopped() {
		return shrink.Attempted{}, false
	}
	return MakeAttempt(m.Subject, a.describe(number), m.o.Stop)
}

// prepare lets the other processors begin while this one is still busy with the first search.
func (a *attempts) prepare() {
	for len(a.finished) > 0 {
		a.end(<-a.finished)
	}
	if a.m.o.Effort > 0 {
		a.findWorkers()
		a.launch(1, a.workers-1)
	}
}

// launch starts the attempts from some number on, until so many are running. It replaces those that a result has outdated.
func (a *attempts) launch(next uint64, most int) {
	for number := next; number < next+2*uint64(most); number++ {
		if j := a.jobs[number]; j != nil && j.inputs != a.inputsOf(number) {
			j.cancel()
			delete(a.jobs, number)
		}
		if a.jobs[number] == nil && a.running < most {
			a.jobs[number] = a.spawn(number)
		}
	}
}

func (a *attempts) spawn(number uint64) *job {
	ctx, cancel := context.WithCancel(context.Background())
	j, attempt := &job{inputs: a.inputsOf(number), cancel: cancel}, a.describe(number)
	a.running++
	go func() {
		defer func() { a.finished <- j }() // also if the code of a test ends the goroutine
		j.result, j.ok = a.elsewhere(ctx, attempt)
	}()
	return j
}

func (a *attempts) end(j *job) {
	j.isOver = true
	a.running--
}

// cancel ends all jobs, and waits for them.
func (a *attempts) cancel() {
	for _, j := range a.jobs {
		j.cancel()
	}
	for a.running > 0 {
		a.end(<-a.finished)
	}
}
