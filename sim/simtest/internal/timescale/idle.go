package timescale

import (
	"reflect"
	"time"

	"distsim/internal/run"
	"distsim/sim"
)

// Idle is the types of messages that a protocol sends when it has had no faults and has no work.
type Idle struct {
	Known bool // the clients have finished, so that it was seen
	types map[reflect.Type]bool

	perMinute int // events
}

// Sends reports whether an idle protocol sends messages of this type.
func (i *Idle) Sends(m sim.Message) bool { return i.types[reflect.TypeOf(m)] }

// watch lets a run go on for ten timeouts after its clients. The first two are for the work that they have left.
func (i *Idle) watch(s *run.Setup, timeout time.Duration) {
	i.types = map[reflect.Type]bool{}
	from := sim.Never
	var ended sim.Time // when the clients did
	var events uint64  // by then
	s.Rest = &run.Rest{Bound: 10 * timeout, Hold: 10 * timeout, Open: func(w *sim.World) error {
		if from == sim.Never {
			ended, events = w.Now(), w.Events()
			from = ended + sim.Time(2*timeout)
		}
		i.Known = w.Now() >= from+sim.Time(8*timeout)
		if i.Known {
			i.perMinute = perMinute(w.Events()-events, time.Duration(w.Now()-ended))
		}
		return nil
	}}
	s.World.AddInvariant(sim.ObserveSends(func(w *sim.World, _, _ sim.NodeID, m sim.Message) {
		if w.Now() >= from {
			i.types[reflect.TypeOf(m)] = true
		}
	}))
}

// PerMinute is about how many events a minute without clients and faults has. If the clients have not finished, it is
// the number with them.
func (i *Idle) PerMinute() int { return i.perMinute }

func perMinute(events uint64, in time.Duration) int {
	const most = 1 << 30
	microseconds := uint64(max(in.Microseconds(), 1))
	return messageCount(min(events*uint64(time.Minute.Microseconds())/microseconds, most)).rounded()
}
