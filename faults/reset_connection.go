package faults

import "distsim/internal/guests"

// ResetConnection resets one TCP connection between guests, as a proxy or a load balancer does. It selects a packet as
// `hold_connection` does. That packet is lost, with everything in flight on its connection, and both ends get a reset.
// If the packet is a reply, the server has done the work but the client cannot know that.
//
// With Truncate, the first half of the packet arrives. Its receiver then sees an orderly close, as if the sender had
// died while writing. If the packet is an HTTP/1 response with a body, the header arrives, with half of the body that
// the packet carries.
//
// The fault lasts until it has found a matching packet, or its duration ends. With All, it does not wait for a packet.
// It immediately resets all established connections between From and To, in either direction, including idle ones such
// as subscriptions. New connections work. Planners generate the fault only for guests that use sockets.
type ResetConnection struct {
	Connection
	All      bool
	Truncate bool
}

func (ResetConnection) Kind() Kind       { return "reset_connection" }
func (f ResetConnection) String() string { return spell(f) }

func (f ResetConnection) tells() string {
	return either(f.All, f.every()+"are reset", f.waits("a reset"))
}

func (f ResetConnection) visit(v fieldVisitor) Fault {
	f.fields(v)
	v.Flag("all", &f.All)
	v.Flag("truncate", &f.Truncate)
	return f
}

func (f ResetConnection) validate() error {
	if f.All && f.Truncate {
		return wrong("truncate", "truncate cuts a packet short, but with all the fault waits for none; remove one of the two")
	}
	return f.check(f.All)
}

func (ResetConnection) blocked(*arena) error { return nil }
func (f ResetConnection) missed() string     { return f.Connection.missed(f.All) }
func (ResetConnection) within(Model) error   { return nil }

func (f ResetConnection) apply(s *arena) func() {
	if f.All {
		f.intercept(s, guests.Reset, true, func() {})
		return nil
	}
	over := s.over
	return f.intercept(s, either(f.Truncate, guests.Truncate, guests.Reset), false, func() {
		if over != nil {
			over()
		}
	})
}

func (f ResetConnection) weaker() []Fault {
	if !f.All && !f.Truncate {
		return nil
	}
	return []Fault{ResetConnection{Connection: f.Connection}}
}

func (ResetConnection) draw(d *dice) Fault {
	c, ok := d.connection()
	if !ok {
		return nil
	}
	return ResetConnection{Connection: c, All: d.below("all", 4) == 3}
}
