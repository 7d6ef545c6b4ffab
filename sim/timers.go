package sim

import "time"

// Timer describes a timer that is armed. Sleeps and the timeouts of calls are timers too.
type Timer struct {
	Type  int32         // the type of the timer's key, as an index into Trace.Names
	Left  time.Duration // the time until it fires, on the node's monotonic clock
	Cause uint64        // the record of the step that armed it; the record of its firing has the same Cause
}

// Timers lists the armed timers of a node, for observers.
func (w *World) Timers(id NodeID) []Timer {
	m := w.mustMachine(id)
	var armed []Timer
	for _, e := range m.envs {
		for i := 0; e != nil && i < len(e.timers); i++ {
			if t := &e.timers[i]; t.armed {
				armed = append(armed, Timer{t.typ, time.Duration(t.deadline - m.clock.local(w.now)), t.cause})
			}
		}
	}
	return armed
}

func (s internals) Expire(id uint32, timer int) {
	m := s.w.mustMachine(NodeID(id))
	for _, e := range m.envs {
		for i := 0; e != nil && i < len(e.timers); i++ {
			t := &e.timers[i]
			if !t.armed {
				continue
			}
			if timer == 0 {
				t.deadline = min(t.deadline, m.clock.local(s.w.now))
				s.w.enqueueTimer(e, i)
				return
			}
			timer--
		}
	}
}
