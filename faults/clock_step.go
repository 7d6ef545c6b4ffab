package faults

import "time"

// ClockStep moves the wall clocks of nodes by By at once, forward or back, as an
// operator or a faulty time server does. Monotonic clocks, timers and messages in flight
// are not affected. The jump is permanent: only another one undoes it.
type ClockStep struct {
	Target Target
	By     time.Duration
}

func (ClockStep) Kind() Kind       { return "clock_step" }
func (f ClockStep) String() string { return spell(f) }
func (f ClockStep) tells() string {
	return clocks("the wall", f.Target, "jumps", "jump") + " by " + f.By.String()
}

func (f ClockStep) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Duration("by", &f.By)
	return f
}

func (f ClockStep) validate() error {
	return firstError(checkShift(f.By, "how far the wall clock jumps"), f.Target.required())
}

func (ClockStep) blocked(*arena) error { return nil }

func (f ClockStep) apply(s *arena) func() {
	s.observe(f.Target.Known(), wallReads)
	for _, id := range f.Target.Known() {
		s.world.StepWall(id, f.By)
	}
	return nil
}

func (ClockStep) stays() {}

func (f ClockStep) within(m Model) error { return atMost("by", f.By, m.Step) }

func (f ClockStep) weaker() []Fault {
	var out []Fault
	for _, by := range halves(f.By) {
		out = append(out, ClockStep{f.Target, by})
	}
	return out
}

func (ClockStep) needs(m Model) []need {
	return []need{atLeast("Step", m.Step, time.Millisecond)}
}

func (ClockStep) draw(d *dice) Fault {
	by := d.shift(d.model.Step)
	return ClockStep{d.aim(4, 0), by}
}
