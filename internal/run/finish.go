package run

import (
	"slices"
	"time"

	"distsim/internal/doubt"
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
// operation or the clients have another reason to wait. It reports whether the run goes on. With an audit,
// awaitLateClients has this job. Its argument is the length of the trace when that phase began.
//
// Clients may loop for ever, so the run grows by at most an hour, and by a multiple of its work. It keeps that time
// even if they do not end, since their operations are worth checking.
func (t *attempt) finishClients(records uint64) bool {
	w, o := t.world, &t.overtime
	if w.ClientsDone() || !t.system.NoDeadline || t.system.Audit != nil || t.settings.Unfinished || !t.rules.Has(semantics.ClientsGoOn) {
		return true
	}
	end, work := w.Now()+overtime, t.Work()+t.finishingWork()
	goesOn := func() bool { return !w.ClientsDone() && t.Work() < work && len(w.Violations()) == 0 }
	for since := o.healed; w.Now() < end && goesOn(); {
		due, waits := w.Now(), succeededAfter(w.PeekHistory(), since)
		if !waits {
			due, waits = t.awaitedByClients(records, end)
		}
		if !waits {
			break
		}
		since, t.prolonged, t.result.WentOn = w.Now(), true, true
		if !w.RunWhile(min(due+sim.Time(t.system.Quiet), end), goesOn) {
			return false
		}
	}
	if t.prolonged && w.ClientsDone() && len(w.Violations()) == 0 {
		o.late = &Late{Runs: 1, Seed: t.plan.Seed, What: "the clients end", AtNS: int64(w.Now()), AfterNS: int64(w.Now() - o.healed)}
	}
	return !t.prolonged || t.runClients(w.Now())
}

// awaitedByClients reports whether clients without any recent success may still get one, and from when on. A test of outages
// always waits for that. Another one waits for a long timer of a handler that is due before the end: one that was set
// before some record, or that is far from due. Once the run has gone on, any timer of a client counts, but none of a server.
func (t *attempt) awaitedByClients(records uint64, end sim.Time) (due sim.Time, waits bool) {
	w, accepted := t.world, t.system.Accept
	if !t.rules.Has(semantics.ClientsAwaitTimers) || accepted.Has(doubt.UnfinishedClients) || accepted.Has(doubt.NeverServedAgain) {
		return 0, false
	}
	if t.system.Service.isDemanded() {
		return w.Now(), true
	}
	if !w.Internals().Evidence().Messages { // see judgeWaiting
		return 0, false
	}
	nodes := w.Clients()
	if !t.prolonged {
		nodes = append(nodes, w.Servers()...)
	}
	for _, id := range nodes {
		for _, timer := range w.Timers(id) {
			counts := t.prolonged || timer.Cause <= records || timer.Left >= t.system.Quiet/4
			if counts && timer.Left > 0 && timer.Left < time.Duration(end-w.Now()) { // that of a paused node is overdue
				due, waits = max(due, w.Now()+sim.Time(timer.Left)), true
			}
		}
	}
	return due, waits
}

// finishingWork is what the clients may cost after the recovery phase.
func (t *attempt) finishingWork() uint64 {
	work := handlerOvertime * t.Work()
	if t.world.Internals().Cost().Costly {
		return min(work, max(guestOvertimeWork, t.Work()))
	}
	return work
}

func succeededAfter(h []history.Op, at sim.Time) bool {
	return slices.ContainsFunc(h, func(op history.Op) bool { return op.Outcome == history.OK && sim.Time(op.ReturnedAt) > at })
}
