package run

import (
	"slices"
	"time"

	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
)

// workloadTime is what a long workload adds to a recovery phase that is no deadline. Faults may leave the servers slower.
func (t *attempt) workloadTime() time.Duration {
	if !t.system.NoDeadline {
		return 0
	}
	return 3 * t.settings.ClientWork
}

// finishClients prolongs a recovery phase that is no deadline, for as long as each length of it has a successful
// operation. It reports whether the run goes on. With an audit, awaitLateClients has this job.
//
// Clients may loop for ever, so the run grows by at most an hour, and by a multiple of its work. It keeps that time
// even if they do not end, since their operations are worth checking.
func (t *attempt) finishClients() bool {
	w, o := t.world, &t.overtime
	if w.ClientsDone() || !t.system.NoDeadline || t.system.Audit != nil || t.settings.Unfinished || !t.rules.Has(semantics.ClientsGoOn) {
		return true
	}
	end, work := w.Now()+overtime, t.Work()+t.finishingWork()
	goesOn := func() bool { return !w.ClientsDone() && t.Work() < work && len(w.Violations()) == 0 }
	for since := o.healed; w.Now() < end && goesOn() && succeededAfter(w.PeekHistory(), since); {
		since, t.prolonged, t.result.WentOn = w.Now(), true, true
		if !w.RunWhile(min(since+sim.Time(t.system.Quiet), end), goesOn) {
			return false
		}
	}
	if t.prolonged && w.ClientsDone() && len(w.Violations()) == 0 {
		o.late = &Late{Runs: 1, Seed: t.plan.Seed, What: "the clients end", AtNS: int64(w.Now()), AfterNS: int64(w.Now() - o.healed)}
	}
	return !t.prolonged || t.runClients(w.Now())
}

// finishingWork is what the clients may cost after the recovery phase.
func (t *attempt) finishingWork() uint64 {
	work := handlerOvertime * t.Work()
	if len(t.world.Internals().Guests()) > 0 {
		return min(work, max(guestOvertimeWork, t.Work()))
	}
	return work
}

func succeededAfter(h []history.Op, at sim.Time) bool {
	return slices.ContainsFunc(h, func(op history.Op) bool { return op.Outcome == history.OK && sim.Time(op.ReturnedAt) > at })
}
