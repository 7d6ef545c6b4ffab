package run

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/check/resilience"
	"distsim/internal/plan/recovery"
	"distsim/internal/semantics"
	"distsim/sim"
)

// This file connects an attempt with the checks of recovery. Its exported methods implement resilience.Attempt.

// beginChecks follows the building of the world.
func (t *attempt) beginChecks() {
	s := t.system
	config := resilience.Config{
		Attempt: t, Checks: s.Recovery, World: t.world, Account: t.guard.Account(),
		Model: &s.Model, Quiet: s.Quiet, HasDeadline: !s.NoDeadline,
	}
	if t.once {
		config.Baseline = nil
	}
	t.checks.Begin(config)
}

func (t *attempt) Work() uint64 { return t.guard.workOf(t.world) }

func (t *attempt) Clients() []sim.NodeID {
	return slices.DeleteFunc(t.world.Clients(), func(id sim.NodeID) bool { return id == t.result.SetupClient || id == t.result.Auditor })
}

func (t *attempt) Overdue(v *sim.Violation, ends string, resume func(sim.Time) bool) bool {
	t.overtime.ofPromise = true
	defer func() { t.overtime.ofPromise = false }()
	return t.overdue(lateWork{violation: v, ends: ends, resume: resume})
}

func (t *attempt) CheckNodes(clients bool) {
	switch {
	case len(t.looping(t.othersUp())) > 0:
		t.judgeStarts()
	case len(t.closed()) > 0:
		t.awaitPorts()
	case clients:
		t.judgeWaiting(t.overtime.healed)
	}
}

// recovers makes some checks, and reports whether the run goes on as usual.
func (t *attempt) recovers(check func() bool) bool {
	audits := t.rules.Has(semantics.AuditAfterRecovery)
	t.overtime.auditFollows = audits && t.system.Audit != nil
	ok := check()
	t.overtime.auditFollows = false
	if all := t.world.Violations(); audits && !ok && len(all) > 0 && all[0].Stalled {
		t.snapshot()
		t.overtime.unrecovered = true
	}
	return ok
}

// checkRecovery follows the healing of all faults. It reports whether the run goes on.
func (t *attempt) checkRecovery() bool {
	c := &t.checks
	if n := len(c.Episodes); n > 0 {
		t.overtime.healed = c.Episodes[n-1].To
	} else if !c.HasProbe() {
		return true
	}
	ok := t.recovers(func() bool { return c.Finish(t.overtime.healed) })
	if ok {
		t.overtime.healed = t.world.Now()
	}
	return ok
}

// endsUnserved reports whether a run would pass although its cluster may be dead. Clients whose operations the plan limits
// cannot run again.
func (t *attempt) endsUnserved() bool {
	return t.passedSoFar() && t.matters(recovery.Recovers) && len(t.plan.Quotas) == 0 && t.checks.EndsUnserved()
}

// auditUnrecovered follows a failed check, which must not hide lost data. If the audit fails, that check has said why.
func (t *attempt) auditUnrecovered() bool {
	w := t.world
	t.checks.Stop()
	if t.checks.HasProbe() && !w.ClientsDone() {
		w.Terminate(sim.NodeID(w.Internals().State().Probe))
	}
	if w.RunClients(w.Now() + sim.Time(t.system.Quiet)) {
		t.runAudit()
	}
	t.audit.timedOut = t.audit.timedOut && t.audit.passed
	return true
}

// Learn makes a baseline. The model of the system says only what that run may try. It is not part of the API.
func (s *System) Learn(length recovery.Length, hang time.Duration) *recovery.Baseline {
	system, b := *s, &recovery.Baseline{Ended: "the run has ended early"}
	system.Recovery = recovery.Checks{Learning: &recovery.Learning{Baseline: b, Length: length}}
	system.Script, system.Settle = nil, -1
	plan := faults.Plan{Version: faults.Version, Seed: 1}
	if length.Released {
		plan.Semantics = semantics.BaselineComparison.Before()
	}
	t := system.Trial(plan, Options{Hang: hang, Brief: true})
	r, err := t.contained(firstAttempt)
	switch {
	case b.Unfit != "" || t.World() != nil && t.World().Internals().State().Probe != 0: // what else goes wrong, the seeds show
	case err != nil:
		b.Unfit, b.Ended = err.Error(), err.Error()
	case len(r.Findings) > 0:
		b.Unfit = r.Findings[0].Property + " then fails"
	default:
		b.Unfit = b.Ended
	}
	return b
}

// onlyLearns reports whether this is an attempt of Learn.
func (t *attempt) onlyLearns() bool {
	return t.checks.Learning != nil && t.checks.Learning.AfterRest == nil
}

// learnAfterRest continues a run that has measured a test, if that is to become the baseline. It is then taken back.
func (t *attempt) learnAfterRest() {
	w, l := t.world, t.checks.Learning
	if l == nil || l.AfterRest == nil || t.fails() || t.guard.limited || !l.AfterRest(w) {
		return
	}
	t.result.Coverage, t.guard.records = t.coverage(t.workload(w.History())), 0
	w.Lookahead(func() (keep bool) {
		w.Guard(func() { t.checks.Learn() })
		t.checks.LearnFaults()
		return false
	})
}
