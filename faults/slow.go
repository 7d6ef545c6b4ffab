package faults

import "distsim/sim"

// Slow makes every step of a node take a random time from By, as on a busy processor; that includes
// boots and the steps of Procs.
//
// The code of a step that begins at t runs at t: it reads clocks, writes, issues syncs and sets timers
// then. If the step takes s, its messages leave at t+s, or later if they wait for a sync. Messages and
// timers that are due before t+s wait in the inbox, in order. A crash before t+s drops both the
// outgoing messages and the inbox. A pause does not extend the step: it ends at t+s or on resume.
//
// The duration is decided when a step begins, so the step during which the fault is injected
// takes no time. Messages in flight are not affected. The durations of overlapping faults
// add up. After healing, new steps take no time; the current one completes first, and
// then the inbox is handled at once.
type Slow struct {
	Target Target
	By     sim.Dist
}

func (Slow) Kind() Kind       { return "slow" }
func (f Slow) String() string { return spell(f) }
func (f Slow) tells() string {
	return people(f.Target.Known()) + verb(f.Target, " becomes", " become") + " slow"
}

func (f Slow) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Dist("by", &f.By)
	return f
}

func (f Slow) validate() error {
	switch {
	case f.By == (sim.Dist{}):
		return missing("by", "how long a step takes, such as 5ms or 1ms..50ms")
	case f.By.Max() > MaxDuration:
		return outside("by", f.By, "at most %v", maxDurationText())
	}
	return f.Target.required()
}

func (Slow) blocked(*arena) error { return nil }

func (f Slow) apply(s *arena) func() {
	slowSteps := func(a sim.Activity) uint64 { return a.SlowSteps }
	return s.onEachObserved(f.Target.Known(), slowSteps, func(id sim.NodeID) func() { return s.world.Slow(id, f.By, s.name) })
}

func (f Slow) within(m Model) error { return atMost("by", f.By.Max(), m.Slow) }

func (f Slow) load() int64       { return int64(f.By.Max()) }
func (Slow) bound(m Model) int64 { return int64(m.Slow) }

// weaker proposes the same span of time at a fraction, from nothing up.
func (f Slow) weaker() []Fault {
	var out []Fault
	for _, most := range halves(f.By.Max()) {
		out = append(out, Slow{f.Target, sim.Uniform(0, most)})
	}
	if len(out) > 0 && f.By != sim.Uniform(0, f.By.Max()) {
		out = append(out, Slow{f.Target, sim.Uniform(0, f.By.Max())})
	}
	return out
}

func (Slow) needs(m Model) []need { return []need{atLeast("Slow", m.Slow, grain)} }

func (Slow) draw(d *dice) Fault {
	most := max(grain, d.round(1+d.span("by", d.model.Slow)))
	least := d.round(d.span("least", most))
	return Slow{d.aim(5, 1), sim.Uniform(least, most)}
}
