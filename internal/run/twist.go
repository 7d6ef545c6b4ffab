package run

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"distsim/internal/plan/settings"
	"distsim/sim"
)

// A twist changes what lies outside the simulation during a run. Such a run has no invariants and no verdict.
type twist int

const (
	untwisted      twist = iota
	unchanged            // nothing is changed
	stoppedClock         // the real clock stands still
	followingClock       // the real clock keeps pace with simulated time
	oneBuild             // all servers come from one further call of System.Build
	freshBuilds          // each boot of a server comes from its own call, and other worlds run between events
)

// A twistedRun is what a run with a twist has shown.
type twistedRun struct {
	ended    bool // it has neither hung nor failed to start
	panicked bool
	waited   bool       // a step has waited for the real clock
	trace    *sim.Trace // nil unless it has ended
}

// twisted runs the plan of a result again with a twist. The options say what its trace is to have.
func (r *Result) twisted(how twist, opt Options) twistedRun {
	opt.Hang, opt.MaxRecords, opt.scrutiny = r.request.opt.Hang, 2*r.Trace.Len, scrutiny{twist: how}
	q := request{system: r.request.system, plan: r.Plan, rules: r.request.rules, settings: r.request.settings, opt: opt}
	a, end := q.try()
	if end.hung || a.installed == nil {
		return twistedRun{}
	}
	panicked := slices.ContainsFunc(a.world.Violations(), func(v sim.Violation) bool { return v.Property == "panic" })
	return twistedRun{ended: true, panicked: panicked, waited: a.waited, trace: a.world.Trace()}
}

// runTwisted runs the phases of an attempt that has a twist.
func (t *attempt) runTwisted() error {
	switch how := t.opt.scrutiny.twist; how {
	case stoppedClock, followingClock:
		withFakeClock(func() { t.runOnFakeClock(how == followingClock) })
		return nil
	case oneBuild:
		t.takeServersFrom(t.buildAgain())
	case freshBuilds:
		t.buildOften()
	}
	t.world.Guard(t.phases)
	return nil
}

// buildAgain fills a world that never runs. The variables that System.Build declares are new there, and it has reset
// those that it resets for a run.
func (t *attempt) buildAgain() *sim.World {
	cfg := t.system.World
	cfg.Seed, cfg.Date = t.plan.Seed, t.plan.Date
	w := sim.New(cfg)
	w.Internals().State().Rules, settings.Of(w).Settings = t.settings.Rules, t.settings
	t.system.Build(&Setup{World: w, Workload: t.plan.Workload, MinChaos: t.plan.MinChaos})
	return w
}

func (t *attempt) takeServersFrom(other *sim.World) {
	for _, id := range t.world.Servers() {
		*t.world.Internals().Constructor(uint32(id)) = *other.Internals().Constructor(uint32(id))
	}
}

const mostOtherEvents = 500

// buildOften arranges the twist freshBuilds. The other worlds put package variables back into an earlier state,
// however the test resets them, and also if no server restarts.
func (t *attempt) buildOften() {
	for _, id := range t.world.Servers() {
		*t.world.Internals().Constructor(uint32(id)) = func() sim.Node { return (*t.buildAgain().Internals().Constructor(uint32(id)))() }
	}
	var next uint64
	t.world.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
		if w.Events() < next {
			return
		}
		next = 2*w.Events() + 1
		other := t.buildAgain()
		defer other.Close()
		other.Internals().DropInvariants()
		other.RunWhile(w.Now(), func() bool { return other.Events() < min(w.Events()/2, mostOtherEvents) })
	}))
}

// runOnFakeClock runs the phases within withFakeClock.
func (t *attempt) runOnFakeClock(follows bool) {
	defer t.world.Close() // only the goroutines of the fake clock may end its Procs
	t.guard.pulse.claim(goroutine())
	began := time.Now()
	if follows {
		t.world.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) { time.Sleep(time.Duration(w.Now()) - time.Since(began)) }))
	}
	t.world.Guard(t.phases)
	t.waited = !follows && t.monitor.strays == nil && time.Since(began) > 0 // the watch of goroutines sleeps too
}

// withFakeClock runs code for which package time has a clock that moves only while the code sleeps. It ignores how the code
// ends, and whether it leaves goroutines behind.
func withFakeClock(code func()) {
	defer func() { _ = recover() }()
	synctest.Test(new(testing.T), func(*testing.T) {
		done := make(chan struct{})
		go func() {
			defer close(done)
			defer func() { _ = recover() }()
			code()
		}()
		<-done
	})
}
