package run

import (
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/recovery"
	"distsim/internal/startup"
	"distsim/sim"
)

// The runs of several seeds may begin alike; see startup.Sharing.

// shareBoot precedes the building of the world.
func (t *Trial) shareBoot() {
	s := &t.guard.pulse.account.Shared
	s.Sharing = t.system.Sharing
	if t.exact {
		s.FastRestarts = ""
	}
	s.Cached = s.Cached && !t.opt.Shortcuts.Uncached && t.opt.Break == nil && t.guard.pulse.account.Debugger == nil
	if s.BootSeed != 0 {
		t.world.Internals().SwapSeeds(t.plan.Seed, s.BootSeed)
	}
}

// reseedPreludes has those that begin after a plan's Reseed follow it too.
func (t *Trial) reseedPreludes() {
	if r, s := t.plan.Reseed, &t.guard.Account().Shared; r != nil && s.BootSeed != 0 {
		t.world.When(r.After, func(*sim.World) { s.Salt = r.Salt })
	}
}

// isRepeated reports whether later runs are likely to have much of this one: it is that of a plan with faults, confirms a
// failure, or measures the service.
func (t *Trial) isRepeated() bool {
	return !t.drawn || t.exact || t.learns() || len(t.system.Model.Kinds) == 0
}

// part gives the run its own seed.
func (t *Trial) part() {
	if s := &t.guard.Account().Shared; s.BootSeed != 0 && !s.Parted {
		s.Parted = true
		t.world.Internals().SwapSeeds(s.BootSeed, t.plan.Seed)
	}
}

// warmUp lets the clients run, and then schedules the faults. It ends early for one that a plan has before its end.
// It reports whether the run goes on.
func (t *Trial) warmUp() bool {
	s := &t.start
	if !s.warms {
		return true
	}
	end := t.plan.Start + sim.Time(t.system.Sharing.WarmUp)
	if t.drawn {
		s.delay = end
	}
	for _, e := range t.plan.Faults {
		if e.After.Subject == 0 {
			end = max(min(end, e.At+s.delay), t.world.Now())
		}
	}
	defer t.releaseFaults() // also when a test ends itself
	return t.world.RunUntil(end)
}

// releaseFaults ends what the run has in common with others.
func (t *Trial) releaseFaults() {
	t.part()
	t.world.Internals().State().Schedule(time.Duration(t.start.delay))
	t.checkModel(t.installed.Resolved())
}

// troubles has a key for each failure and exception of the run. Those of one cause mostly have the same.
func (t *Trial) troubles() (keys []string) {
	add := func(property string, e evidence.Evidence) {
		key := fmt.Sprintln(property, e.Symptom, e.Anomaly, e.Fact, e.Error, e.OpenCall, e.LastError, e.AllBlocked, e.Exits)
		keys = append(keys, numbers.ReplaceAllString(key, "0"))
	}
	for _, v := range t.world.Violations() {
		add(v.Property, v.Evidence)
	}
	for _, f := range t.result.Findings {
		add(f.Property, f.Evidence)
	}
	for _, x := range t.exceptions() {
		keys = append(keys, x.Name)
	}
	return keys
}

// memory is that of the seeds of a search; nil if the run must not depend on other runs.
func (t *Trial) memory() *recovery.Memory {
	if !t.drawn || t.opt.Brief || t.opt.Property != "" || t.silence != recovery.NoSilence {
		return nil
	}
	return t.system.Recovery.Memory
}

// needsTrueClocks reports whether a run with fast restarts must be made again. It need not for what a lower seed has shown
// with true clocks: it then only counts under that cause.
func (t *Trial) needsTrueClocks() bool {
	if !t.guard.Account().Shared.Lagged || t.opt.Shortcuts.Unconfirmed {
		return false
	}
	keys := t.troubles()
	if m := t.memory(); m != nil && len(keys) > 0 {
		return m.MustConfirm(keys, t.plan.Seed)
	}
	return t.fails() || len(keys) > 0
}

func (t *Trial) noteShown() {
	if m := t.memory(); m != nil && t.system.Sharing.BootSeed != 0 && !t.guard.Account().Shared.Lagged {
		m.NoteShown(t.troubles(), t.plan.Seed)
	}
}

// hasWrongClocks reports whether the run has had fast restarts.
func (r *Result) hasWrongClocks() bool {
	return slices.ContainsFunc(r.Plan.Params, func(p faults.Param) bool { return p.Name == startup.FastRestartsParam })
}
