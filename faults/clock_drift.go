package faults

import "distsim/sim"

// ClockDrift makes the clocks of nodes run PPM parts per million fast, or slow if negative; −1,000,000
// stops them. Timers keep their deadlines on the local clock.
//
// Clocks survive crashes, and so does the drift; messages in flight are not affected.
//
// Of overlapping drifts of a node the strongest applies. A clock_slew adds to it, a
// clock_freeze overrides it. Healing restores the rate, and keeps the offset that has
// built up.
type ClockDrift struct {
	Target Target
	PPM    int64
}

// maxDrift keeps local time far from overflow: a thousand times true time.
const maxDrift = 1000 * million

func (ClockDrift) Kind() Kind       { return "clock_drift" }
func (f ClockDrift) String() string { return spell(f) }
func (f ClockDrift) tells() string {
	return clocks("the", f.Target, "runs", "run") + either(f.PPM < 0, " slow", " fast")
}

func (f ClockDrift) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Int("ppm", &f.PPM)
	return f
}

func (f ClockDrift) validate() error {
	switch {
	case f.PPM == 0:
		return missing("ppm", "how fast the clock runs, in parts per million; negative is slow")
	case f.PPM < -million || f.PPM > maxDrift:
		return outside("ppm", f.PPM, "%d … %d", -million, int64(maxDrift))
	}
	return f.Target.required()
}

func (ClockDrift) blocked(*arena) error { return nil }

func (f ClockDrift) apply(s *arena) func() {
	return s.onEachClock(f.Target.Known(), func(id sim.NodeID) func() { return s.drift(id, f.PPM) })
}

func (f ClockDrift) within(m Model) error { return atMost("ppm", f.PPM, m.DriftPPM) }

func (ClockDrift) lasts() {}

func (f ClockDrift) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, ClockDrift{f.Target, ppm})
	}
	return out
}

func (ClockDrift) needs(m Model) []need {
	return []need{atLeast("DriftPPM", m.DriftPPM, 1)}
}

// draw uses the bound itself half of the time: only a lasting and large
// difference breaks leases.
func (ClockDrift) draw(d *dice) Fault {
	ppm := d.model.DriftPPM
	if d.below("full", 2) == 0 {
		ppm = 1 + d.below("ppm", ppm)
	}
	if d.countdown("slow", 2) == 0 {
		ppm = -min(ppm, million)
	}
	return ClockDrift{d.aim(4, 0), ppm}
}

// timing lets half of the drifts last from the start to the end of chaos.
func (ClockDrift) timing(d *dice, e *Entry) {
	if d.countdown("whole", 2) == 0 {
		e.wholeRun()
	}
}
