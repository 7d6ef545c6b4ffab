package run

import (
	"time"

	"distsim/sim"
)

// The runs of several seeds may begin alike; see settings.Settings.BootSeed.

// shareBoot precedes the building of the world.
func (t *attempt) shareBoot() {
	if t.settings.BootSeed != 0 {
		t.world.Internals().SwapSeeds(t.plan.Seed, t.settings.BootSeed)
	}
}

// reseedPreludes has those that begin after a plan's Reseed follow it too.
func (t *attempt) reseedPreludes() {
	if r, s := t.plan.Reseed, &t.guard.Account().Shared; r != nil && t.settings.BootSeed != 0 {
		t.world.When(r.After, func(*sim.World) { s.Salt = r.Salt })
	}
}

// isRepeated reports whether later runs are likely to have much of this one: it is that of a plan with faults,
// or measures the service.
func (t *attempt) isRepeated() bool {
	return !t.drawn || t.checks.Learning != nil || len(t.system.Model.Kinds) == 0
}

// part gives the run its own seed.
func (t *attempt) part() {
	if s := &t.guard.Account().Shared; t.settings.BootSeed != 0 && !s.Diverged {
		s.Diverged = true
		t.world.Internals().SwapSeeds(t.settings.BootSeed, t.plan.Seed)
	}
}

// warmUp lets the clients run, and then schedules the faults. It ends early for one that a plan has before its end.
// It reports whether the run goes on.
func (t *attempt) warmUp() bool {
	s := &t.start
	if !s.warms {
		return true
	}
	end := t.plan.Start + sim.Time(t.settings.WarmUp)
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
func (t *attempt) releaseFaults() {
	t.part()
	t.facts().Schedule(time.Duration(t.start.delay))
	t.checkModel(t.installed.Resolved())
}
