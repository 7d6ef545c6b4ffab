package faults

import (
	"time"

	"distsim/sim"
)

// ClockOffset makes the wall clocks of nodes wrong by By, ahead or behind, while it lasts, as with a
// faulty time server. The clocks jump when it begins and when it ends. Monotonic clocks, timers and
// messages in flight are not affected.
//
// Clocks survive crashes, and so does the offset. Overlapping offsets of a node add up. Healing
// removes the offset, whereas a clock_step is permanent.
type ClockOffset struct {
	Target Target
	By     time.Duration
}

func (ClockOffset) Kind() Kind       { return "clock_offset" }
func (f ClockOffset) String() string { return spell(f) }
func (f ClockOffset) tells() string {
	return clocks("the wall", f.Target, "is", "are") + " offset by " + f.By.String()
}

func (f ClockOffset) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Duration("by", &f.By)
	return f
}

func (f ClockOffset) validate() error {
	return firstError(checkShift(f.By, "the offset of the wall clock"), f.Target.required())
}

// checkShift says whether a clock can be moved that far.
func checkShift(by time.Duration, what string) error {
	switch {
	case by == 0:
		return missing("by", what+", such as 2s or -500ms")
	case abs(by) > MaxDuration:
		return outside("by", by, "-%v … %v", maxDurationText(), maxDurationText())
	}
	return nil
}

func (ClockOffset) blocked(*arena) error { return nil }

func (f ClockOffset) apply(s *arena) func() {
	return s.onEachObserved(f.Target.Known(), wallReads, func(id sim.NodeID) func() {
		s.world.StepWall(id, f.By)
		return func() { s.world.StepWall(id, -f.By) }
	})
}

func (f ClockOffset) within(m Model) error { return atMost("by", f.By, m.Offset) }

func (f ClockOffset) load() int64       { return int64(abs(f.By)) }
func (ClockOffset) bound(m Model) int64 { return int64(m.Offset) }

func (ClockOffset) lasts() {}

func (f ClockOffset) weaker() []Fault {
	var out []Fault
	for _, by := range halves(f.By) {
		out = append(out, ClockOffset{f.Target, by})
	}
	return out
}

func (ClockOffset) needs(m Model) []need {
	return []need{atLeast("Offset", m.Offset, time.Millisecond)}
}

func (ClockOffset) draw(d *dice) Fault {
	by := d.shift(d.model.Offset)
	return ClockOffset{d.aim(4, 0), by}
}

// timing lets half of the offsets last from the start to the end of chaos, as a
// wrong time server does.
func (ClockOffset) timing(d *dice, e *Entry) {
	if d.countdown("whole", 2) == 0 {
		e.wholeRun()
	}
}
