package faults

import (
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// HoldConnection delays one TCP connection between guests, while all others keep working. It selects the next matching
// packet with new data, even if that packet is already in flight. From and To restrict its sender and receiver, and
// Type the server's port, as in tcp:5432. With Contains, the packet must have that text, ignoring ASCII case. That lets
// the fault delay one request, such as a COMMIT. With Skip, that many matching packets pass first.
//
// Request selects a request by its name instead, as the fault matrix shows it. The name is the request's text with ? in
// place of values. A prefix of a name followed by "…" also matches, and Except lists names to leave out. During
// restricts the fault to the servers' work on a client's call, or to their background work. The request must be sent
// while the fault is active. With Reply, the fault selects the first packet of the reply to that request; From and To
// still describe the request.
//
// The selected packet waits, and so does everything that follows it in the same direction, including retransmissions,
// FIN and RST. Healing releases them in order. With Delay, the fault heals that long after it has selected its packet,
// unless its duration ends earlier.
//
// Overlapping faults select different packets, and skip a connection that is already held in that direction. Planners
// generate the fault only for guests that use sockets.
type HoldConnection struct {
	Connection
	Delay time.Duration
}

func (HoldConnection) Kind() Kind       { return "hold_connection" }
func (f HoldConnection) String() string { return spell(f) }
func (f HoldConnection) tells() string  { return f.waits("a hold") }

func (f HoldConnection) visit(v fieldVisitor) Fault {
	f.fields(v)
	v.Duration("delay", &f.Delay)
	return f
}

func (f HoldConnection) validate() error {
	if f.Delay < 0 || f.Delay > MaxDuration {
		return wrong("delay", "delay is %v; want 0 to %v", f.Delay, MaxDuration)
	}
	return f.check(false)
}

func (HoldConnection) blocked(*arena) error { return nil }
func (f HoldConnection) missed() string     { return f.Connection.missed(false) }
func (HoldConnection) within(Model) error   { return nil }
func (HoldConnection) weaker() []Fault      { return nil }

func (f HoldConnection) apply(s *arena) func() {
	w, over := s.world, s.over
	return f.intercept(s, guests.Hold, false, func() {
		if f.Delay > 0 && over != nil {
			w.After(sim.Time(f.Delay), func(*sim.World) { over() })
		}
	})
}

func (HoldConnection) draw(d *dice) Fault {
	c, ok := d.connection()
	if !ok {
		return nil
	}
	return HoldConnection{Connection: c}
}
