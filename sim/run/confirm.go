package run

import (
	"fmt"
	"math/bits"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/guests"
	"distsim/internal/recovery"
	"distsim/internal/startup"
	"distsim/sim"
)

// A run may take shortcuts, or fail a check that the service would fail without faults too. It is then made again, so that
// its result depends on neither.

// A control asks whether something would also have happened in a run without faults that is as long.
type control struct {
	length  recovery.Length
	excuses func(later *recovery.Baseline) bool
}

// withoutFaults reports whether such a run is known to excuse a failure that has begun at an instant. If there has been no
// such run, one follows this one.
func (t *Trial) withoutFaults(began sim.Time, excuses func(later *recovery.Baseline) bool) bool {
	c := control{t.lengthUntil(began), excuses}
	if later := t.system.Recovery.Memory.Learned(c.length); later != nil {
		return excuses(later)
	}
	t.checks.asked = append(t.checks.asked, c)
	return false
}

func powerOfTwo(least int) int { return 1 << bits.Len(uint(least-1)) }

// attemptUntilSure is attemptFromStart, as often as needed.
func (t *Trial) attemptUntilSure() (ending, *pulse) {
	for fresh := *t; ; *t = fresh {
		t.records = t.likelyFails()
		end, pulse := t.attemptFromStart()
		if end != (ending{}) || !t.mayRunAgain() {
			return end, pulse
		}
		switch {
		case t.isExcused(): // first, so that the next attempt is the first of a run that knew the excuse
		case t.overtime.hurried:
			fresh.patient = true
		case pulse.account.Late.Used && (t.fails() || slices.ContainsFunc(t.exceptions(), whileLate)) || t.needsTrueClocks():
			fresh.exact = true
		case t.clientsWearOut():
			fresh.once = true
		default:
			t.noteShown()
			return end, pulse
		}
	}
}

// likelyFails reports whether a costly seed of a Compose project confirms a failure, or follows one that has lost work.
// It then keeps its records, which costs much less than another run to name its cause.
func (t *Trial) likelyFails() bool {
	c := t.system.Recovery
	costly := t.system.Audience == advice.Compose && t.system.Sharing.BootSeed != 0
	return costly && t.plan.Faults == nil && c != nil && c.Memory != nil && (t.exact || c.Memory.AnyLost(t.plan.Seed))
}

// mayRunAgain is false for an observer, which must see only one run.
func (t *Trial) mayRunAgain() bool {
	return t.system.Recovery != nil && t.opt.Observer == nil && t.opt.Break == nil && t.cut == nil
}

func (t *Trial) fails() bool { return t.broken || len(t.world.Violations()) > 0 }

func whileLate(x guests.Exception) bool { return x.WhileLate }

// clientsWearOut reports whether the test's own code has failed a run in which its clients have run often, and fails one
// without faults that has as many rounds. They may have used up a stock or a quota.
func (t *Trial) clientsWearOut() bool {
	ofTest := func(v sim.Violation) bool {
		ends := v.Property == "exit" || v.Property == "panic"
		return v.Property == "check" || v.Property == AuditProperty || ends && slices.ContainsFunc(v.Nodes, sim.NodeID.IsClient)
	}
	if t.baseline() == nil || t.probeNode() != 0 || t.load.rounds <= recovery.First.Rounds || !slices.ContainsFunc(t.world.Violations(), ofTest) {
		return false
	}
	c := t.system.Recovery
	return c.Memory.Baseline(t.lengthUntil(0), c.Learn).Unfit != ""
}

// lengthUntil is that of a run without faults which has the rounds of this one, and lasts until an instant. It is rounded
// up, so that few such runs serve all seeds.
func (t *Trial) lengthUntil(at sim.Time) recovery.Length {
	minutes := powerOfTwo(int(at/sim.Time(time.Minute)) + 1)
	return recovery.Length{Rounds: powerOfTwo(t.load.rounds), Idle: time.Duration(minutes) * time.Minute}
}

// isExcused makes the runs without faults that the run has asked for, and reports whether one changes it.
func (t *Trial) isExcused() bool {
	c := t.system.Recovery
	return slices.ContainsFunc(t.checks.asked, func(x control) bool { return x.excuses(c.Memory.Baseline(x.length, c.Learn)) })
}

// lateAfter is that of the plan, unless the run is to confirm a failure.
func (t *Trial) lateAfter() time.Duration {
	if t.exact {
		return 0
	}
	return t.system.Recovery.LateAfter
}

// effectiveParams removes those of shortcuts and episodes that the run has not had.
func (t *Trial) effectiveParams(params []faults.Param) []faults.Param {
	return slices.DeleteFunc(slices.Clone(params), func(p faults.Param) bool {
		switch p.Name {
		case recovery.LateParam:
			return !t.guard.Account().Late.Used
		case startup.FastRestartsParam:
			return !t.guard.Account().Shared.Lagged
		}
		return p.Name == recovery.LeadParam && t.once
	})
}

// lostKey is the same for work that is lost for the same cause; "" if the run must not profit from that.
func (t *Trial) lostKey(x lateWork) string {
	if t.system.Recovery == nil || t.system.Recovery.Memory == nil || !t.drawn || t.opt.Brief {
		return ""
	}
	var all []sim.Violation
	if x.violation != nil {
		all = append(all, *x.violation)
	}
	for _, r := range t.overtime.judged {
		if r.Verdict == checker.Stalled {
			all = append(all, sim.Violation{Property: r.Property, Evidence: r.Evidence})
		}
	}
	key := fmt.Sprintln(t.silence != recovery.NoSilence)
	for _, v := range all {
		e := v.Evidence
		key += fmt.Sprintln(v.Property, e.Anomaly, e.Fact, e.Error, e.OpenCall, e.LastError, e.Exits)
	}
	return numbers.ReplaceAllString(key, "0")
}

// mayHurry reports whether timers may be late in the extra time of some work. That is so if an earlier seed has lost such work
// with exact ones, or if a failure of this run will be confirmed anyway.
func (t *Trial) mayHurry(key string) bool {
	lostBefore := key != "" && !t.patient && t.system.Recovery.Memory.WasLost(key, t.plan.Seed)
	return lostBefore || t.guard.Account().Late.Used
}
