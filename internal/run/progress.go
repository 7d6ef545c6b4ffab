package run

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/semantics"
	"distsim/sim"
)

// Liveness is how the core of a run fared that promises progress.
type Liveness struct {
	Core     []sim.NodeID  // who was well
	Stopped  []sim.NodeID  // the servers that were stopped for the check
	Bound    time.Duration // for the answer
	Why      string        // how the bound is derived
	Answered bool          // within the bound
	After    time.Duration // when
	Stalled  bool          // no answer within the bound
	Lacking  string        // why the core was too small to be asked
	Lasso    *sim.Lasso    // the proof that there never will be an answer
	NoLasso  string        // or why there is none
}

// asksForProgress reports whether the run has a core phase, which also decides what is left open at the end.
func (t *attempt) asksForProgress() bool {
	return t.system.Progress != nil && (t.matters(faults.ProgressProperty) || t.matters(RestProperty))
}

// core is the phase that asks for progress. It reports whether the run goes on.
func (t *attempt) core() bool {
	answered := t.askCore()
	if l := t.result.Liveness; l == nil || l.Lacking == "" || !t.awaitsSupervisor() {
		return answered
	}
	t.result.Liveness = nil
	return t.awaitStarts() && t.askCore()
}

// coreGroups are the servers that the service needs in this world.
func (t *attempt) coreGroups() []faults.Group {
	groups := t.system.Progress.Core
	if more := t.facts().MoreHealthy; more != 0 {
		groups = slices.Clone(groups)
		groups[len(groups)-1].Well += more
	}
	return groups
}

// askCore leaves some servers healthy, and reports whether they answer.
func (t *attempt) askCore() bool {
	promise := *t.system.Progress
	facts := t.facts()
	facts.NoPowerLoss = facts.NoPowerLoss && t.rules.Has(semantics.LivenessWithinModel)
	promise.Core = t.coreGroups()
	if t.opt.Shortcuts.AllHealthy {
		promise.Core = faults.AnyOf(t.world.ServerCount())
	}
	if bound := t.opt.Bound; bound > 0 {
		promise.Bound = bound
		if promise.Cuts != nil {
			promise.Cuts = &faults.UnderCuts{Bound: bound, If: promise.Cuts.If}
		}
	}
	longest := promise.Bound
	if promise.Cuts != nil && t.installed.Lasting() {
		longest = max(longest, promise.Cuts.Bound)
	}
	var from sim.Time
	var probe sim.NodeID
	addProbe := func(*sim.World) sim.NodeID {
		from = t.world.Now()
		probe = t.probe(2 * longest)
		t.world.Activity(probe) // begins to count
		return probe
	}
	p := t.installed.RunCore(faults.Core{
		Groups: promise.Core, Bound: promise.Bound,
		Probe:   addProbe,
		Partial: promise.Partial, Cuts: promise.Cuts, ProbeFirst: promise.ProbeFirst,
	}, func() { // before the search for a lasso runs on
		if t.how != nil || t.opt.Shortcuts.NoProof { // a candidate needs no proof
			t.world.Stop()
			return
		}
		t.measure()
		t.late = lateReplies(t.world, from)
	})
	if p.Core == nil {
		return false
	}
	t.result.Liveness = &Liveness{Core: p.Core, Stopped: p.Stopped, Bound: p.Bound, Why: promise.Why, Answered: p.Answered, After: p.After,
		Stalled: p.Stalled, Lacking: p.Lacking, Lasso: p.Lasso, NoLasso: p.NoLasso}
	if p.Answered && t.system.Own && !t.isGuest(probe) && t.world.Activity(probe).Messages == 0 {
		t.result.doubts.Add(doubt.New(doubt.BadRecording, "let the probe of Config.Live call OK only after a reply that shows progress",
			"the probe has recorded a success without receiving any message"))
	}
	if p.Stalled && p.Lasso == nil {
		t.overtime.missed = &lateWork{property: faults.ProgressProperty, ends: "the operation completes", deadline: from + sim.Time(p.Bound),
			resume: func(until sim.Time) bool { return t.awaitAnswer(probe, until) }}
	}
	return p.Answered
}

// awaitAnswer runs until the probe has an answer, or has given up.
func (t *attempt) awaitAnswer(probe sim.NodeID, until sim.Time) bool {
	w := t.world
	w.RunWhile(until, func() bool { return w.Answers(probe) == 0 && !w.ClientsDone() })
	return w.Answers(probe) > 0
}

// probe adds the client that asks for progress.
func (t *attempt) probe(patience time.Duration) sim.NodeID {
	id := t.setup.Probe(patience)
	if t.unloaded {
		pauseWorkload(t.world, id)
	}
	return id
}

// judgeProgress is the verdict on progress where the run reported none itself: unknown, if
// it never came to the question.
func (t *attempt) judgeProgress() {
	l := t.result.Liveness
	if !t.asksForProgress() || l != nil && (l.Answered || l.Stalled) {
		return
	}
	why := "the run ended before the bound"
	switch {
	case l == nil:
		why = "the run ended before faults stopped"
	case l.Lacking != "":
		why = l.Lacking
	}
	t.Find(checker.Result{Property: faults.ProgressProperty, Verdict: checker.Unknown, Detail: why})
}

// measure takes the figures of the run, once.
func (t *attempt) measure() {
	if t.result.Measures == nil && t.setup.Measures != nil {
		t.result.Measures = t.setup.Measures()
	}
}

// addStallHint tells a test that draws its input what else can explain a liveness violation.
func (t *attempt) addStallHint(findings []Finding) {
	hint := t.facts().StallHint
	if _, drawn := t.plan.Param("input"); !drawn || hint == "" {
		return
	}
	for i := range findings {
		if f := &findings[i]; f.Property == faults.ProgressProperty && f.Verdict == checker.Stalled {
			f.Detail += "; " + hint
		}
	}
}
