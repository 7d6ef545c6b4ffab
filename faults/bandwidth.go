package faults

import (
	"fmt"

	"distsim/sim"
)

// Bandwidth limits all links, or those of its Scope, to BytesPerSecond in each direction.
// A link sends one message at a time. That takes the size of the message (sim.Sized,
// otherwise 64 bytes) divided by the rate; then its latency begins. Up to Queue messages
// wait for their turn. Further ones are dropped when they are sent, and a FIFO link
// breaks.
//
// Messages in flight are not affected. Healing removes the limit at once; messages that
// were waiting still arrive at the time that was computed for them. Under overlapping
// faults a message passes all limits in turn.
type Bandwidth struct {
	BytesPerSecond int64
	Queue          int64
	Scope
}

// maxQueue bounds what may wait for a link.
const maxQueue = 1 << 20

func (Bandwidth) Kind() Kind       { return "bandwidth" }
func (f Bandwidth) String() string { return spell(f) }
func (f Bandwidth) tells() string  { return f.links() + " have little bandwidth" }

func (f Bandwidth) visit(v fieldVisitor) Fault {
	v.Int("bytes_per_second", &f.BytesPerSecond)
	v.Int("queue", &f.Queue)
	f.Scope.fields(v)
	return f
}

func (f Bandwidth) validate() error {
	switch {
	case f.BytesPerSecond == 0:
		return missing("bytes_per_second", "the rate of a link in each direction, such as 10000")
	case f.BytesPerSecond < 1 || f.BytesPerSecond > 1<<40:
		return outside("bytes_per_second", f.BytesPerSecond, "1 … %d", int64(1)<<40)
	case f.Queue < 0 || f.Queue > maxQueue:
		return outside("queue", f.Queue, "0 … %d (messages)", maxQueue)
	}
	return f.Scope.check()
}

func (Bandwidth) blocked(*arena) error { return nil }

func (f Bandwidth) apply(s *arena) func() {
	return f.disturb(s, sim.LinkRule{Rate: f.BytesPerSecond, Queue: int(f.Queue)})
}

func (f Bandwidth) within(m Model) error {
	if m.Bandwidth == 0 || f.BytesPerSecond < m.Bandwidth {
		return fmt.Errorf("bytes_per_second is %d, at least %d is allowed", f.BytesPerSecond, m.Bandwidth)
	}
	return nil
}

// weaker proposes wider links with more room.
func (f Bandwidth) weaker() []Fault {
	var out []Fault
	for _, times := range []int64{8, 2} {
		if f.BytesPerSecond <= 1<<40/times {
			out = append(out, Bandwidth{f.BytesPerSecond * times, f.Queue, f.Scope})
		}
	}
	if f.Queue < 64 {
		out = append(out, Bandwidth{f.BytesPerSecond, 64, f.Scope})
	}
	return out
}

func (Bandwidth) needs(m Model) []need {
	return []need{atLeast("Bandwidth", m.Bandwidth, 1)}
}

func (Bandwidth) draw(d *dice) Fault {
	return Bandwidth{d.model.Bandwidth * (1 + d.countdown("times", 16)), d.countdown("queue", 33), d.scope()}
}
