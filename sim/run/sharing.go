package run

import (
	"time"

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
