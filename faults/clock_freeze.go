package faults

// ClockFreeze stops the clocks of nodes, wall and monotonic, as on a virtual machine whose host does
// not let it see time pass. The node handles messages, but no timer fires, except one that is set with
// zero delay, and a sleeping Proc does not wake up.
//
// Jumps and offsets of the wall clock take effect at once; a clock_drift applies again after the
// freeze, and a clock_slew waits for its end. Clocks survive crashes, and so does the freeze; messages
// in flight are not affected.
//
// Healing restarts the clocks where they stopped, when no other freeze holds them. They
// stay behind, and timers are late by the duration of the freeze.
type ClockFreeze struct{ Target Target }

func (ClockFreeze) Kind() Kind       { return "clock_freeze" }
func (f ClockFreeze) String() string { return spell(f) }
func (f ClockFreeze) tells() string  { return clocks("the", f.Target, "stops", "stop") }

func (f ClockFreeze) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	return f
}

func (f ClockFreeze) validate() error       { return f.Target.required() }
func (ClockFreeze) blocked(*arena) error    { return nil }
func (f ClockFreeze) apply(s *arena) func() { return s.onEachClock(f.Target.Known(), s.freeze) }
func (ClockFreeze) within(Model) error      { return nil }
func (ClockFreeze) weaker() []Fault         { return nil }
func (ClockFreeze) draw(d *dice) Fault      { return ClockFreeze{d.aim(4, 2)} }
