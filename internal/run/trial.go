package run

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// Trial is one run in the making, for callers that a test may end in the middle, by
// runtime.Goexit: Result then has what was found until then. Others call System.Run.
type Trial struct {
	request
	last     *attempt // the attempt that counts
	attempts evidence.Attempts

	minimized Minimized

	// Of a seed of the fault matrix.
	matrix  *matrix.Report
	others  []*Trial // its further runs that have passed, or have failed with another cause
	damage  []Damage // of its cells that move a server
	stopped bool     // a limit has ended it early
}

// Trial prepares a run of a plan.
func (s *System) Trial(plan faults.Plan, opt Options) *Trial {
	if r := s.Model.Rounds; r.Essential != nil && plan.Faults == nil && (r.Omits(plan.Seed) || opt.Excerpt != nil) {
		r.Essential() // so that its runs are not made within this one
	}
	settings := s.Settings
	settings.Rules = plan.Rules()
	settings.MountsHandlers = mountsHandlers(s, settings.Rules)
	settings.Cached = settings.Cached && !opt.Shortcuts.Uncached && !opt.debugs()
	if s.Matrix == nil { // the seeds of other tests are repeated by their numbers, so they must be whole
		opt.Cells.Stop = nil
	}
	return &Trial{request: request{system: s, plan: plan, rules: settings.Rules, settings: settings, opt: opt}}
}

func (o *Options) debugs() bool {
	_, attached := o.Observer.(guests.Debugger)
	return attached || o.Break != nil
}

// World is the run's world; nil before Run.
func (t *Trial) World() *sim.World {
	if t.last == nil {
		return nil
	}
	return t.last.world
}

// Find enters a verdict that the run itself has not come to. It does nothing if the world was
// never complete, as there is no Result then.
func (t *Trial) Find(r checker.Result) {
	if t.last != nil {
		t.last.Find(r)
	}
}

// Result sums up the run, also one that was left in the middle; nil if the world was never
// complete.
func (t *Trial) Result() *Result {
	if t.last == nil || t.last.installed == nil {
		return nil
	}
	r := t.last.sumUp()
	r.Coverage.Attempts = t.attempts
	r.Minimized = t.minimized
	t.addMatrix(r)
	return r
}

// Run executes the plan. An error means that it does not fit the system. Code under test that ends its
// goroutine, as t.FailNow does, ends the caller's.
func (t *Trial) Run() error {
	exited, err := t.run(firstAttempt)
	if exited {
		runtime.Goexit()
	}
	return err
}

// Try is Run, but reports that code under test has ended its goroutine, and leaves the caller's running.
// It is not part of the API.
func (t *Trial) Try() (evidence.Exited, error) {
	exited, err := t.run(firstAttempt)
	return evidence.Exited(exited), err
}

const firstAttempt = "for the plan"

// contained is the result, also when code under test has ended its goroutine.
func (t *Trial) contained(reason string) (*Result, error) {
	exited, err := t.run(reason)
	switch {
	case err != nil:
		return nil, err
	case exited && t.last.installed == nil:
		return nil, fmt.Errorf("the code that builds the world of seed %d exited its goroutine, for example with t.FailNow or runtime.Goexit", t.plan.Seed)
	case exited:
		t.last.world.Report(*t.last.world.Exited())
	}
	r := t.Result()
	if t.opt.Witnesses != nil {
		r.SeekWitnesses(t.opt.Witnesses, nil)
		r.Coverage.Doubts.Add(r.TestSuspicions()...)
	}
	return r, nil
}

// A repetition is a reason to make another attempt in place of the last. None depends on the run of another seed.
type repetition struct {
	reason string
	judged bool                       // it needs an attempt that has a verdict, and that no observer has seen
	amend  func(*Trial) (repeat bool) // changes the request if the reason applies
}

// repetitions are asked in turn.
var repetitions = []repetition{
	{"after a program did not repeat what the cache of boots had", false, (*Trial).dropCache},
	{"once it was known which servers listen", false, (*Trial).learnListeners},
	{"after a longer baseline had the same failure", true, func(t *Trial) bool { return !t.last.batch.suspect && t.last.checks.IsExcused() }},
	{"without the plan's late_timers and fast_restarts", true, (*Trial).dropReleasedShortcuts},
	{"with clients that run only once", true, (*Trial).runClientsOnce},
	{"once it was known whether messages multiply", true, (*Trial).locateStorm},
}

// run makes attempts until one counts, and then those that explain it. It reports whether code under test has ended its goroutine.
func (t *Trial) run(reason string) (exited bool, err error) {
	if cells := t.system.Matrix.Batch(t.plan.Seed); cells != nil && t.cells == nil && t.plan.Faults == nil && t.settings.Lead > 0 && t.silence == recovery.NoSilence {
		return t.runBatch(cells)
	}
	if ask := t.opt.Shortcuts.Minimize; ask != nil {
		t.opt.Shortcuts.Minimize = nil
		if end := t.minimize(ask); end.signal != nil {
			panic(end.signal)
		} else if end.err != nil {
			return false, end.err
		}
	}
	var hang error
	if style := t.schedules(); style != "" {
		hang = t.trySchedules(style)
	}
	if t.opt.Break != nil && t.system.Recovery.Baseline != nil { // its attempt cannot be repeated
		t.aside(t.system.Trial(t.plan, Options{Hang: t.opt.Hang, Brief: true}), "to get the baselines that a debugged run needs")
	}
	t.suspectStorms()
	for {
		a, end := t.attempt(&t.request, reason)
		if end.hung {
			t.last = nil
			return false, t.hung(a.guard.pulse)
		}
		t.last = a
		if end.signal != nil {
			panic(end.signal)
		}
		judged := end == ending{} && t.opt.Observer == nil && t.opt.Break == nil
		if i := slices.IndexFunc(repetitions, func(r repetition) bool { return (judged || !r.judged) && r.amend(t) }); i >= 0 {
			reason = repetitions[i].reason
			continue
		}
		if end == (ending{}) {
			t.checkOverload()
			t.trySilence()
		}
		if end == (ending{}) && !a.fails() {
			return false, hang
		}
		return end.exited, end.err
	}
}

// attempt makes one and lists it, unless it is the first of a run without guests.
func (t *Trial) attempt(r *request, reason string) (*attempt, ending) {
	a, end := r.try()
	if !end.hung && a.world != nil && (reason != firstAttempt || len(a.programs) > 0) {
		t.attempts.Add(evidence.Attempt{Reason: reason, Count: 1, Work: a.Work()})
	}
	return a, end
}

// aside makes another run that answers a question about this one. Its result is nil after an error.
func (t *Trial) aside(other *Trial, reason string) *Result {
	r, _ := other.contained(reason)
	t.attempts.Add(other.attempts...)
	return r
}

func (t *Trial) dropCache() bool {
	differs := t.last.guard.Account().Shared.Differs && t.opt.Observer == nil && t.opt.Chooser == nil
	if differs {
		t.settings.Cached = false
	}
	return differs
}

// learnListeners follows an attempt that has waited for a server which never listens. The next one ignores that server.
func (t *Trial) learnListeners() bool {
	s := &t.last.start
	if !s.retry {
		return false
	}
	t.measured = cmp.Or(s.found, &s.awaited)
	if s.found == nil { // the attempt has not begun, since its observer must see only one
		unobserved := t.request
		unobserved.opt, unobserved.measured, unobserved.measures = Options{Hang: t.opt.Hang}, nil, true
		if a, end := t.attempt(&unobserved, "to see which servers listen"); !end.hung { // what goes wrong there does so again
			t.measured = cmp.Or(a.start.found, t.measured)
		}
	}
	return true
}

// dropReleasedShortcuts follows an attempt in which programs have seen late timers or wrong clocks, and something has gone wrong.
func (t *Trial) dropReleasedShortcuts() bool {
	a, account := t.last, t.last.guard.Account()
	whileLate := func(x guests.Exception) bool { return x.WhileLate }
	late := account.Late.Used && (a.fails() || slices.ContainsFunc(a.exceptions(), whileLate))
	lagged := account.Shared.Lagged && (a.fails() || len(a.result.Findings)+len(a.exceptions()) > 0)
	if late || lagged {
		t.settings.LateAfter, t.settings.FastRestarts = 0, ""
	}
	return late || lagged
}

// runClientsOnce follows an attempt that the test's own code has failed only because its clients have run so often.
func (t *Trial) runClientsOnce() bool {
	ofTest := func(v sim.Violation) bool {
		ends := v.Property == "exit" || v.Property == "panic"
		return v.Property == "check" || v.Property == AuditProperty || ends && slices.ContainsFunc(v.Nodes, sim.NodeID.IsClient)
	}
	worn := slices.ContainsFunc(t.last.world.Violations(), ofTest) && t.last.checks.ClientsWearOut()
	t.once = t.once || worn
	return worn
}
