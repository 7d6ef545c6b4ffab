package timescale

import (
	"slices"
	"time"

	"distsim/sim"
)

// timers collects what became of the timers of a run.
type timers struct {
	armed sim.PerNode[[]sim.Timer] // after each node's latest step, with the durations they were armed for
	ended map[kind][]time.Duration
}

// kind is the timers that have one purpose, as far as can be seen from outside.
type kind struct {
	server bool
	key    int32
	fired  bool // false: cancelled or armed again, as a timeout is while nothing fails
}

// observe compares a node's timers with those before its step.
func (t *timers) observe(w *sim.World, id sim.NodeID) {
	if id == 0 {
		return
	}
	trigger, _ := w.Trigger()
	now := w.Timers(id)
	for _, old := range *t.armed.Of(id) {
		if i := slices.IndexFunc(now, func(x sim.Timer) bool { return x.Type == old.Type && x.Cause == old.Cause }); i >= 0 {
			now[i] = old
			continue
		}
		if t.ended == nil {
			t.ended = map[kind][]time.Duration{}
		}
		k := kind{id.IsServer(), old.Type, trigger.Kind == sim.KindTimer && trigger.Type == old.Type && trigger.Cause == old.Cause}
		if old.Left > 0 {
			t.ended[k] = append(t.ended[k], old.Left)
		}
	}
	*t.armed.Of(id) = now
}

// timeouts estimates the protocol's shortest and longest timeout. A timer that keeps firing on a server
// stands for a timeout too: protocols count missed heartbeats or ticks. The sleeps of clients do not.
func (t *timers) timeouts() (short, long time.Duration, ok bool) {
	var shorts, longs []time.Duration
	for k, durations := range t.ended { // in any order: only the extremes are used
		slices.Sort(durations)
		switch median := min(durations[len(durations)/2], time.Hour); {
		case !k.fired:
			shorts, longs = append(shorts, median), append(longs, median)
		case k.server:
			shorts, longs = append(shorts, 10*median), append(longs, 4*median)
		}
	}
	if len(shorts) == 0 {
		return 0, 0, false
	}
	short = slices.Min(shorts)
	return short, max(short, slices.Max(longs)), true
}
