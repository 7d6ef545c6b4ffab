package faults

import "distsim/sim"

// Hold stops deliveries on all links, or those of its Scope: messages that would arrive
// during the fault wait in the network, whether sent before or since. Healing releases
// them: they arrive at that instant, in the order in which they would
// have arrived.
//
// Held messages survive a crash of their sender. They are lost if the receiver is down or
// cut off at the release, or if their FIFO stream has broken. Under overlapping faults a
// message waits until all of them have healed.
type Hold struct {
	Scope
}

func (Hold) Kind() Kind       { return "hold" }
func (f Hold) String() string { return spell(f) }
func (f Hold) tells() string  { return f.links() + " hold messages back" }

func (f Hold) visit(v fieldVisitor) Fault {
	f.Scope.fields(v)
	return f
}

func (f Hold) validate() error       { return f.Scope.check() }
func (Hold) blocked(*arena) error    { return nil }
func (f Hold) apply(s *arena) func() { return f.disturb(s, sim.LinkRule{Hold: true}) }
func (Hold) within(Model) error      { return nil }
func (Hold) weaker() []Fault         { return nil }
func (Hold) draw(d *dice) Fault      { return Hold{d.scope()} }
