package faults

import "distsim/sim"

// Pause stops processes, while the clocks and disks of their nodes continue. Messages
// wait in the inbox in order, timers fire late, and held sends leave on resume. The
// process does not know that it was paused. BeforeEffect, with `after:`, pauses it inside
// the step that `after:` names: the write, sync, send or timer with that number, and all
// later ones, happen on resume.
//
// Healing resumes a process when no other fault pauses it. A crash ends the pause, and
// the restarted process is not paused.
type Pause struct {
	Target       Target
	BeforeEffect int64 // from 1; 0: between steps
}

func (Pause) Kind() Kind       { return "pause" }
func (f Pause) String() string { return spell(f) }
func (f Pause) tells() string {
	return subject(f.Target, " is paused", " are paused")
}

func (f Pause) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Int("before_effect", &f.BeforeEffect)
	return f
}

func (f Pause) otherwise(field string) string {
	return map[string]string{"before_effect": "between two steps"}[field]
}

func (f Pause) validate() error {
	return firstError(f.Target.required(), checkEffect(f.BeforeEffect, f.Target))
}

func (f Pause) blocked(s *arena) error { return s.allDown(f.Target.Known()) }

func (f Pause) apply(s *arena) func() {
	return s.onEachObserved(s.up(f.Target.Known()), func(a sim.Activity) uint64 { return a.Waits }, s.pause)
}

func (f Pause) strike(on sim.Identity) (sim.Strike, bool) {
	return midStep(on, f.Target, f.BeforeEffect, sim.Strike{Pause: true})
}

func (Pause) struck(s *arena, id sim.NodeID) (heal func()) { return s.pause(id) }

func (f Pause) stops() Target { return f.Target }

func (Pause) within(Model) error { return nil }

func (Pause) weaker() []Fault { return nil }

func (Pause) draw(d *dice) Fault { return Pause{Target: d.aim(5, 2)} }
