package faults

import "distsim/sim"

// Wipe replaces nodes with new ones of the same name: the process stops as in a crash, and the disk is
// erased, with everything that was durable.
//
// Memory, timers and held sends are lost. Messages that the node sent still arrive; those to it are
// lost while it is down. Clocks and counters continue, because they belong to the name. Healing boots
// the node with an empty disk.
//
// A node that is already down loses its disk too, but is started by the fault that
// stopped it; one that has terminated itself is started by this one.
//
// Protocols that rely on their disks need not survive a wipe: a voter that has forgotten
// its vote votes again.
type Wipe struct{ Target Target }

func (Wipe) Kind() Kind       { return "wipe" }
func (f Wipe) String() string { return spell(f) }
func (f Wipe) tells() string  { return "the disk of " + people(f.Target.Known()) + " is erased" }

func (f Wipe) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	return f
}

func (f Wipe) validate() error    { return f.Target.required() }
func (Wipe) blocked(*arena) error { return nil }

func (f Wipe) apply(s *arena) func() {
	return onEach(f.Target.Known(), func(id sim.NodeID) func() {
		w := s.world
		ours := w.Up(id) || w.Halted(id)
		w.Wipe(id)
		return restartsIf(ours, s, id)
	})
}

// restartsIf starts a machine on healing if it is ours to start, unless it has been
// up since.
func restartsIf(ours bool, s *arena, id sim.NodeID) (heal func()) {
	if !ours {
		return func() {}
	}
	return Crash{}.struck(s, id)
}

func (f Wipe) stops() Target    { return f.Target }
func (Wipe) within(Model) error { return nil }
func (Wipe) weaker() []Fault    { return nil }
func (Wipe) draw(d *dice) Fault { return Wipe{d.aim(4, 2)} }
