package faults

import "distsim/internal/guests"

// DropConnection silently drops one TCP connection between guests, like a NAT or a firewall that has forgotten it. It
// selects the connection as `hold_connection` does. With All, it drops all established connections between From and To.
// After that, every packet of the connection is lost, in both directions. New connections work. A program notices as it
// would on Linux: by keep-alive, by TCP_USER_TIMEOUT, or after 15 minutes of retransmissions.
//
// With Acknowledged, TCP finds nothing wrong: data is acknowledged and probes are answered, as by a proxy that has lost
// its backend. Neither program gets any more data, so only the program's own timeout ends a request.
//
// The connection never recovers, not even when the fault phase ends. The duration of the fault is how long it waits for
// a matching packet. Planners generate it only for guests that use sockets.
type DropConnection struct {
	Connection
	All          bool
	Acknowledged bool
}

func (DropConnection) Kind() Kind       { return "drop_connection" }
func (f DropConnection) String() string { return spell(f) }

func (f DropConnection) tells() string {
	return either(f.All, f.every()+"are silently dropped for good", f.waits("a drop"))
}

func (f DropConnection) visit(v fieldVisitor) Fault {
	f.fields(v)
	v.Flag("all", &f.All)
	v.Flag("acknowledged", &f.Acknowledged)
	return f
}

func (f DropConnection) validate() error    { return f.check(f.All) }
func (DropConnection) blocked(*arena) error { return nil }
func (f DropConnection) missed() string     { return f.Connection.missed(f.All) }
func (DropConnection) within(Model) error   { return nil }

func (f DropConnection) apply(s *arena) func() {
	stays, took := s.stays, false
	treatment := guests.Drop
	if f.Acknowledged {
		treatment = guests.Discard
	}
	end := f.intercept(s, treatment, f.All, func() {
		took = true
		if stays != nil {
			stays()
		}
	})
	if f.All && !took {
		return nil
	}
	return end
}

func (f DropConnection) weaker() (weaker []Fault) {
	if f.All {
		weaker = append(weaker, DropConnection{f.Connection, false, f.Acknowledged})
	}
	if f.Acknowledged {
		weaker = append(weaker, DropConnection{f.Connection, f.All, false})
	}
	return weaker
}

func (DropConnection) draw(d *dice) Fault {
	c, ok := d.connection()
	if !ok {
		return nil
	}
	return DropConnection{c, d.below("all", 4) == 3, d.below("acknowledged", 2) == 1}
}
