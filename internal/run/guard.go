package run

import (
	"fmt"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/sim"
)

// atOneInstant is how many events may happen at one instant: far more than any system
// needs, and few enough to see within a second that time stands still.
const atOneInstant = 100_000

// lookAgain is after how many events the guard looks at the clock again.
const lookAgain = 1 << 12

// guard is asked after every event, and ends the run early if there is a reason.
//
// One is that virtual time stands still. Two nodes that answer each other at once, on a
// network without latency, would else keep the run busy for ever.
type guard struct {
	next     uint64 // the event from which on to look at the clock
	at       sim.Time
	since    uint64 // the event at which it was first seen to be at
	property string // the one that matters; "": all do
	records  uint64 // how many there may be; 0: any number
	limited  bool   // there were more
	work     uint64 // at which the run ends, in place of records; 0: there is no such limit
	pulse    *pulse // what a watchdog looks at
	storm    stormWatch

	exceptions int // of guests, that have their records

	backsOff     bool     // supervisors do, or a server that cannot start would use up the work
	overtimeFrom sim.Time // since when
}

// Name is empty: the guard is in no list of properties.
func (*guard) Name() string { return "" }

func (g *guard) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	g.pulse.beat()
	if w.Events() >= g.next {
		g.clock(w, node)
	}
	g.storm.afterStep(w)
	if all := g.Account().Exceptions; len(all) > g.exceptions {
		g.dateExceptions(w, all)
	}
	if g.backsOff {
		g.Account().Backoff = time.Duration(w.Now()-g.overtimeFrom) / 2
	}
	if g.work != 0 && g.workOf(w) >= g.work {
		w.Stop()
	}
	if g.work == 0 && g.records != 0 && w.Trace().Len >= g.records {
		g.limited = true
		w.Stop()
	}
	if g.property != "" && violated(w, g.property) {
		w.Stop()
	}
	return nil
}

func (g *guard) dateExceptions(w *sim.World, all []guests.Exception) {
	for ; g.exceptions < len(all); g.exceptions++ {
		all[g.exceptions].Record = w.Trace().Len
	}
}

// workOf is what the run has cost so far, in records. It is the same on every machine.
func (g *guard) workOf(w *sim.World) uint64 { return w.Trace().Len + g.Account().Work }

// clock looks whether time has passed.
func (g *guard) clock(w *sim.World, node sim.NodeID) {
	g.next = w.Events() + lookAgain
	if now := w.Now(); now != g.at || g.since == 0 {
		g.at, g.since = now, w.Events()
	}
	if w.Events()-g.since < atOneInstant || g.storm.grows {
		return
	}
	facts := evidence.Evidence{Symptom: "… events without simulated time advancing: look for a loop without latency or sleep"}
	w.Report(sim.Violation{Property: "standstill", Nodes: []sim.NodeID{node}, Evidence: facts, Detail: fmt.Sprintf(
		"%d events without simulated time advancing: look for a loop without latency or sleep", atOneInstant)})
	w.Stop()
}

// violated reports whether a property has been found violated so far.
func violated(w *sim.World, property string) bool {
	for _, v := range w.Violations() {
		if v.Property == property {
			return true
		}
	}
	return false
}
