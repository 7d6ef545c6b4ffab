package run

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/kernel/startup"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// Phase is a stretch of a run.
type Phase struct {
	Name     string // setup, chaos, core, quiet or audit
	From, To sim.Time
}

// phases drives the run through its phases. One that stalls in its core ends there.
func (t *attempt) phases() {
	if !t.startUp() {
		return
	}
	t.checks.NoteRound()
	t.enterStage(startup.Driving)
	ok := t.phase("chaos", func() bool { return t.faultPhase() && t.awaitDowntime() })
	ok = ok && !t.historyViolates(t.opt.Shortcuts.Until)
	if ok && t.asksForProgress() {
		ok = t.phase("core", func() bool { return t.core() && t.awaitDowntime() }) && t.opt.Shortcuts.Until != faults.ProgressProperty
	}
	if ok {
		t.installed.HealAll()
		ok = t.awaitStops()
	}
	if ok {
		t.overtime.healed = t.world.Now()
		t.enterStage(startup.Recovering)
		ok = t.phase("quiet", t.quiet)
	}
	if ok && (t.system.Audit != nil || t.awaitsCommands()) {
		t.phase("audit", func() bool { return (t.system.Audit == nil || t.runAudit()) && t.runLastCommand() })
	}
	if t.overtime.unrecovered && t.system.Audit != nil && t.world.RunUntil(t.world.Now()) {
		ok = t.phase("audit", t.auditUnrecovered)
	}
	t.result.Unfinished = !t.world.ClientsDone()
	t.complete = ok && (t.system.Audit == nil || t.audit.passed || t.audit.timedOut) && !violated(t.world, "panic")
}

// historyViolates reports whether some operations so far violate a property. It is false for "".
func (t *attempt) historyViolates(property string) bool {
	if property == "" || t.setup.Judge == nil {
		return false
	}
	t.guard.pulse.enter(judging)
	defer t.guard.pulse.enter(running)
	results, err := t.judged()
	return err == nil && slices.ContainsFunc(results, func(r checker.Result) bool {
		return r.Property == property && r.Verdict == checker.Violated && len(r.Ops) > 0
	})
}

// awaitDowntime prolongs a phase until its crashed servers may restart.
func (t *attempt) awaitDowntime() bool {
	return t.installed.AwaitDowntime(t.model.MinDowntime, t.rules)
}

// quiet lets the clients finish.
func (t *attempt) quiet() bool {
	if t.restOfChaos != nil {
		if !t.restOfChaos() {
			return false
		}
		t.overtime.healed = t.world.Now()
	}
	length, records := t.system.Quiet+t.facts().Patience+t.workloadTime(), t.world.Trace().Len
	ok := t.checkRecovery() && t.runClients(t.overtime.healed+sim.Time(length)) && t.finishClients(records)
	if ok && t.plan.FullRecovery {
		ok = t.world.RunUntil(max(t.world.Now(), t.overtime.healed+sim.Time(t.system.Quiet)))
	}
	if ok && t.awaitsCommands() {
		ok = t.awaitCommands(sim.Time(t.system.Quiet))
	}
	if ok && t.judgesWaiting() {
		t.judgeWaiting(t.overtime.healed)
	}
	return ok
}

// phase runs one and notes when it was, also when a test ends itself in the middle.
func (t *attempt) phase(name string, run func() bool) (goOn bool) {
	from := t.world.Now()
	t.world.Phase(name)
	defer func() { t.result.Phases = append(t.result.Phases, Phase{name, from, t.world.Now()}) }()
	return run()
}

// faultPhase reports whether the run goes on.
func (t *attempt) faultPhase() bool {
	switch {
	case !t.warmUp():
		return false
	case t.onlyLearns():
		return t.checks.Learn()
	case t.checks.ProbeIsUnfit():
		t.checks.ShowUnfit()
		return false
	case t.checks.HasEpisodes():
		return t.episodes()
	}
	endSupervision, stopProbe := t.supervise(), t.checks.RepeatProbe()
	ok := t.chaos()
	if stopProbe(); ok {
		endSupervision()
	}
	return ok
}

// chaos lets faults strike until the clients are done or its time is over. It then waits for long faults to heal.
func (t *attempt) chaos() bool {
	w, s := t.world, t.system
	from := w.Now()
	if !t.direct() {
		return false
	}
	least := max(s.MinChaos, t.opt.MinChaos, t.plan.MinChaos, needs(&t.plan, s.Chaos))
	if t.checks.HasProbe() {
		least = max(least, s.Model.Busy, s.Chaos/2)
	}
	alone := t.withoutClients()
	facts := t.facts()
	busy := func() bool { return !w.ClientsDone() && !facts.Calm || alone && t.withoutClients() }
	end := from + sim.Time(s.Chaos)
	rest := func() bool {
		return t.installed.RunWhile(from+sim.Time(least), nil) && t.installed.RunWhile(end, busy) && t.coverLateWork(end)
	}
	if t.plan.MaxChaos == 0 {
		return rest() && t.installed.RunLongFaults(s.Model)
	}
	t.restOfChaos = rest
	most := max(t.plan.MaxChaos, t.plan.MinChaos, t.opt.MinChaos)
	return t.installed.RunWhile(from+sim.Time(min(least, most)), nil) && t.installed.RunWhile(min(end, from+sim.Time(most)), busy)
}

// coverLateWork lets faults strike while the servers do the work that the clients have left them.
func (t *attempt) coverLateWork(end sim.Time) bool {
	w := t.world
	length := settings.Of(w).LateWork
	return length == 0 || w.Now() >= end || t.installed.RunWhile(min(w.Now()+sim.Time(length), end), nil)
}

// withoutClients reports whether the servers are alone, so that each phase lasts for all of its time.
func (t *attempt) withoutClients() bool {
	clients := t.world.Clients()
	return len(clients) == 0 || len(clients) == 1 && clients[0] == t.result.SetupClient
}

// needs is how long chaos lasts at least when a plan lists the operations: clients
// that have few, or none, must not end it before the plan's faults have struck. A plan
// that leaves them to the seed is over when the drawn run was.
func needs(plan *faults.Plan, chaos time.Duration) time.Duration {
	if plan.Workload == nil {
		return 0
	}
	var end time.Duration
	for _, e := range plan.Faults {
		end = max(end, time.Duration(max(e.At-plan.Start, 0))+e.For)
	}
	return min(end, chaos)
}
