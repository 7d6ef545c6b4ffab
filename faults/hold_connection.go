package faults

import "distsim/internal/guests"

// HoldConnection delays one TCP connection between guests while all others pass. It takes the connection of the next
// packet with new data that would arrive From some nodes at others, even if that is in flight already. Type is the
// server's port, as in tcp:5432. With Contains the packet must have that text, in any ASCII case: so the fault delays
// one request, such as a COMMIT. With Skip it lets that many matching packets pass first.
//
// That packet waits, with all that follows it in the same direction: retransmissions, FIN and RST too. Healing releases
// them in order. Overlapping faults take different packets, and none on a connection that is held in that direction.
// Planners generate the fault only for guests that use sockets.
type HoldConnection struct {
	Connection
}

func (HoldConnection) Kind() Kind       { return "hold_connection" }
func (f HoldConnection) String() string { return spell(f) }
func (f HoldConnection) tells() string  { return f.waits("a hold") }

func (f HoldConnection) Fields(v Fields) Fault {
	f.fields(v)
	return f
}

func (f HoldConnection) Check() error       { return f.check(false) }
func (HoldConnection) Blocked(*Stage) error { return nil }
func (f HoldConnection) missed() string     { return f.Connection.missed(false) }
func (HoldConnection) Within(Model) error   { return nil }
func (HoldConnection) Weaker() []Fault      { return nil }

func (f HoldConnection) Apply(s *Stage) func() {
	return f.intercept(s, guests.Hold, false, func() {})
}

func (HoldConnection) draw(d *dice) Fault {
	c, ok := d.connection()
	if !ok {
		return nil
	}
	return HoldConnection{c}
}
