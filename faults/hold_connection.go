package faults

import (
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// HoldConnection delays one TCP connection between guests while all others pass. It takes the connection of the next
// packet with new data that would arrive From some nodes at others, even if that is in flight already. Type is the
// server's port, as in tcp:5432. With Contains the packet must have that text, in any ASCII case: so the fault delays
// one request, such as a COMMIT. With Skip it lets that many matching packets pass first.
//
// Request selects by the name of a request instead, as the fault matrix shows it: its text with ? for values, or the beginning of
// that followed by "…". Except leaves out some of those, and During narrows it down to the servers' work on a client's call, or to their work in the
// background. With Reply the fault takes the first packet of the reply to that request.
//
// That packet waits, with all that follows it in the same direction: retransmissions, FIN and RST too. Healing releases
// them in order. Overlapping faults take different packets, and none on a connection that is held in that direction.
// With Delay, the fault heals that long after it has taken its packet, unless its own time is up before.
// Planners generate the fault only for guests that use sockets.
type HoldConnection struct {
	Connection
	Delay time.Duration
}

func (HoldConnection) Kind() Kind       { return "hold_connection" }
func (f HoldConnection) String() string { return spell(f) }
func (f HoldConnection) tells() string  { return f.waits("a hold") }

func (f HoldConnection) Fields(v Fields) Fault {
	f.fields(v)
	v.Duration("delay", &f.Delay)
	return f
}

func (f HoldConnection) Check() error {
	if f.Delay < 0 || f.Delay > MaxDuration {
		return wrong("delay", "delay is %v; want 0 to %v", f.Delay, MaxDuration)
	}
	return f.check(false)
}

func (HoldConnection) Blocked(*Stage) error { return nil }
func (f HoldConnection) missed() string     { return f.Connection.missed(false) }
func (HoldConnection) Within(Model) error   { return nil }
func (HoldConnection) Weaker() []Fault      { return nil }

func (f HoldConnection) Apply(s *Stage) func() {
	w, over := s.World, s.over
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
