package timescale

import (
	"reflect"
	"time"

	"distsim/sim"
	"distsim/sim/run"
)

// Idle is the types of messages that a protocol sends when it has had no faults and has no work.
type Idle struct {
	Known bool // the clients have finished, so that it was seen
	types map[reflect.Type]bool
}

// Sends reports whether an idle protocol sends messages of this type.
func (i *Idle) Sends(m sim.Message) bool { return i.types[reflect.TypeOf(m)] }

// watch lets a run go on for ten timeouts after its clients. The first two are for the work that they have left.
func (i *Idle) watch(s *run.Setup, timeout time.Duration) {
	i.types = map[reflect.Type]bool{}
	from := sim.Never
	s.Rest = &run.Rest{Bound: 10 * timeout, Hold: 10 * timeout, Open: func(w *sim.World) error {
		from = min(from, w.Now()+sim.Time(2*timeout))
		i.Known = w.Now() >= from+sim.Time(8*timeout)
		return nil
	}}
	s.World.AddInvariant(sim.ObserveSends(func(w *sim.World, _, _ sim.NodeID, m sim.Message) {
		if w.Now() >= from {
			i.types[reflect.TypeOf(m)] = true
		}
	}))
}
