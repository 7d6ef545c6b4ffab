package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/recovery"
	"distsim/sim"
	"distsim/sim/history"
)

// Learn makes a run without faults, from which the checks of recovery learn. The system must have Recovery, and its model
// says only what the run may try. It is not part of the API.
func (s *System) Learn(length recovery.Length, hang time.Duration) *recovery.Baseline {
	system, b := *s, &recovery.Baseline{}
	system.Recovery = &recovery.Checks{Baseline: b, Learning: &length}
	system.Script, system.Settle = nil, -1
	t := system.Trial(faults.Plan{Version: faults.Version, Seed: 1}, Options{Hang: hang, Brief: true})
	r, err := t.contained()
	switch {
	case b.Unfit != "" || t.world != nil && t.probeNode() != 0: // what else goes wrong, the seeds show
	case err != nil:
		b.Unfit = err.Error()
	case len(r.Findings) > 0:
		b.Unfit = r.Findings[0].Property + " then fails"
	case !t.checks.learned:
		b.Unfit = "the run has ended early"
	}
	return b
}

// learns reports whether this is such a run.
func (t *Trial) learns() bool { return t.system.Recovery != nil && t.system.Recovery.Learning != nil }

// The limits of the time in which idle servers are watched, and in which back ends are frozen.
const (
	idleFrom             = 5 * time.Second
	leastIdle, mostIdle  = 25 * time.Second, 130 * time.Second
	idleWork, frozenWork = 800_000, 400_000
	longestRound         = 5 * time.Minute
)

// learn takes the place of the fault phase. It reports whether the run goes on.
func (t *Trial) learn() bool {
	w, b, length := t.world, t.system.Recovery.Baseline, t.system.Recovery.Learning
	busy := recovery.Span{From: w.Now()}
	defer func() { // also of a run that ends early
		if b.Requests == nil {
			none := recovery.Span{From: w.Now(), To: w.Now()}
			t.checks.watch.Learn(b, recovery.Span{From: busy.From, To: w.Now()}, none, none)
		}
	}()
	for round := 1; round <= length.Rounds; round++ {
		if round == length.Rounds && length.Idle > 0 && !t.idle(0, length.Idle-time.Duration(w.Now()), guestOvertimeWork) {
			return false
		}
		before := t.guard.workOf(w)
		if !t.learnRound(b, round) {
			return false
		}
		b.RoundWork = t.guard.workOf(w) - before
	}
	busy.To = w.Now()
	idle := recovery.Span{From: w.Now() + sim.Time(idleFrom)}
	least, work := leastIdle, uint64(idleWork)
	if length.Idle > 0 { // it must see all that the first has
		least = mostIdle
	}
	if !t.idle(idleFrom+least, idleFrom+mostIdle, work) {
		return false
	}
	idle.To = w.Now()
	t.checks.watch.Learn(b, busy, recovery.Span{From: t.load.began, To: busy.To}, idle)
	server, _ := t.oldestCall(w.Now())
	b.CallsEnd = server == 0 && slices.ContainsFunc(w.Internals().Guests(), func(m *guests.Machine) bool { return m.EndedCalls > 0 })
	t.guard.Account().KeepsCalls = false
	t.releaseCalls()
	t.checks.learned = t.learnWidth(b)
	return t.checks.learned
}

// idle runs for up to some time, and beyond the least only while that has cost less than some work.
func (t *Trial) idle(least, most time.Duration, work uint64) bool {
	w := t.world
	from, limit := w.Now(), t.guard.workOf(w)+work
	return most <= 0 || w.RunWhile(from+sim.Time(most), func() bool { return w.Now() < from+sim.Time(least) || t.guard.workOf(w) < limit })
}

// learnRound runs one, and reports whether the load is fit so far.
func (t *Trial) learnRound(b *recovery.Baseline, round int) bool {
	w := t.world
	if round > 1 {
		t.beginRound()
	}
	if !t.awaitRound(sim.Time(longestRound)) {
		return false
	}
	if t.probeNode() != 0 {
		b.Unfit = t.judgeProbe(round)
	} else {
		b.Unfit = t.learnOperations(b, round)
	}
	b.Round = max(b.Round, time.Duration(w.Now()-t.load.began))
	return b.Unfit == "" && len(w.Violations()) == 0
}

// judgeProbe reports a round without faults that has not passed, and returns why. The first gets more tries, as a service may
// listen before it is ready.
func (t *Trial) judgeProbe(round int) (unfit string) {
	w := t.world
	passed, failed := t.served(0)
	for pause := sim.Time(time.Second); !passed && round == 1 && !t.inRound() && pause <= startBound && w.RunUntil(w.Now()+pause); pause *= 5 {
		t.beginRound()
		t.awaitRound(sim.Time(longestRound))
		passed, failed = t.served(0)
	}
	if passed || len(w.Violations()) > 0 {
		return ""
	}
	v := t.unserved(failed)
	v.Property, v.Headline = recovery.Probe, "the probe fails without any fault"
	if round > 1 {
		v.Headline, v.Evidence.Fact = "the probe passes only once", "it passes only once"
		v.Detail = fmt.Sprintf("after %s that passed, ", plural(round-1, "run")) + v.Detail + "; let each run use new names, or accept what an earlier one has left"
	}
	w.Report(v)
	return v.Detail
}

// learnOperations compares those of a round with the earlier ones, and says why the clients are unfit, if they are.
func (t *Trial) learnOperations(b *recovery.Baseline, round int) (unfit string) {
	const longestStreak = 6
	h := t.world.PeekHistory()[t.load.first:]
	succeeded, failed := kindsThat(h, true), kindsThat(h, false)
	switch {
	case slices.ContainsFunc(t.loadNodes(), func(id sim.NodeID) bool { return !t.isGuest(id) }):
		return "some are no guests"
	case t.inRound():
		return fmt.Sprintf("they do not end within %v", longestRound)
	case len(succeeded) == 0:
		return "none of their operations succeeds"
	case round == 1:
		b.Reliable = succeeded
	}
	for _, kind := range b.Reliable {
		if round > 1 && slices.Contains(failed, kind) && !slices.Contains(succeeded, kind) {
			return kind + " then fails"
		}
	}
	b.Reliable = slices.DeleteFunc(b.Reliable, func(kind string) bool { return slices.Contains(failed, kind) })
	reliable := len(slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return !slices.Contains(b.Reliable, callKind(&op)) }))
	b.Streak = max(min(cmp.Or(b.Streak, longestStreak), reliable), 1)
	return ""
}

// kindsThat lists the kinds of the operations that have succeeded, or of the others.
func kindsThat(h []history.Op, succeeded bool) (kinds []string) {
	for i := range h {
		if kind := callKind(&h[i]); (h[i].Outcome == history.OK) == succeeded && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// learnTimeouts follows the verdict on the first run that learns. It freezes the back ends, and sees when their callers give up.
func (t *Trial) learnTimeouts() {
	if !t.learns() || *t.system.Recovery.Learning != recovery.First || !t.checks.learned || !t.system.Model.Allows("freeze") {
		return
	}
	w, b := t.world, t.system.Recovery.Baseline
	backends := b.Backends()
	if len(b.Callers()) == 0 {
		backends = w.Servers()
	}
	t.guard.pulse.enter(running)
	w.Lookahead(func() (keep bool) {
		t.checks.watch.LearnTimeouts(b)
		for _, id := range backends {
			if f, ok := w.Node(id).(guests.Freezer); ok && !slices.Contains(t.system.Model.Protected, id) {
				f.Freeze(func() {})
			}
		}
		t.beginRound()
		w.Guard(func() { t.idle(0, guestSettle, frozenWork) })
		return false
	})
}

// passTwice takes the place of the fault phase if the probe is unfit. It reports whether the run goes on.
func (t *Trial) passTwice() bool {
	var b recovery.Baseline
	if t.learnRound(&b, 1) && t.learnRound(&b, 2) {
		t.reportProbe("the probe does not always pass without faults", "it passes with this seed, but with seed 1 "+t.system.Recovery.Baseline.Unfit)
	}
	return false
}

func (t *Trial) reportProbe(headline, detail string) {
	fact := strings.TrimPrefix(headline, "the probe ")
	t.world.Report(sim.Violation{
		Property: recovery.Probe, Stalled: true, Nodes: t.loadNodes(), Headline: headline, Detail: detail, Evidence: evidence.Evidence{Fact: fact, Symptom: fact},
	})
}

func (t *Trial) probeIsUnfit() bool {
	c := t.system.Recovery
	return t.probeNode() != 0 && c != nil && c.Learning == nil && c.Baseline != nil && c.Baseline.Unfit != ""
}
