// Package wallclock reconstructs the nodes' wall clocks from a trace, and prints their values as times of day.
package wallclock

import (
	"math/bits"
	"time"

	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// Clocks are the wall clocks of one run.
type Clocks struct {
	trace    *sim.Trace
	start    time.Time                    // what they all read when the run began
	changes  map[sim.NodeID][]*sim.Record // steps and changes of rate, in order
	verbatim bool                         // the run's texts are quotes from real programs
}

// Of reads a trace. Without records, all clocks seem exact.
func Of(t *sim.Trace) *Clocks {
	c := &Clocks{trace: t, start: t.Date, changes: map[sim.NodeID][]*sim.Record{}}
	c.verbatim = !guesttrace.EvidenceOf(t).Messages
	if c.start.IsZero() {
		c.start = time.Unix(0, sim.WallEpoch)
	}
	records := t.Records()
	for i := range records {
		if r := &records[i]; r.Kind == sim.KindClock && !isZeroStep(r, records[i+1:]) {
			c.changes[r.Node] = append(c.changes[r.Node], r)
		}
	}
	return c
}

// isZeroStep recognizes StepWall(id, 0) on a drifting clock. Its record equals that of Drift(id, 0),
// so only the node's later records can show that the drift has continued.
func isZeroStep(r *sim.Record, later []sim.Record) bool {
	if r.Due != 0 || r.K != 0 {
		return false
	}
	for i := range later {
		next := &later[i]
		if next.Node != r.Node {
			continue
		}
		if next.Local-r.Local != time.Duration(next.At-r.At) {
			return true
		}
		if next.Kind == sim.KindClock && next.K != 0 {
			break
		}
	}
	return false
}

// Exact reports whether no clock of the run ever steps or changes its rate.
func (c *Clocks) Exact() bool { return len(c.changes) == 0 }

// Reading is the state of a wall clock.
type Reading struct {
	Wall time.Time     // as from Env.Now
	Skew time.Duration // Wall minus true time
	PPM  int64         // how fast it runs; 0: at the right rate
}

const million = 1_000_000

// Exact reports whether the clock has the right time and rate.
func (r Reading) Exact() bool { return r.Skew == 0 && r.PPM == 0 }

// Read returns a node's clock at a true time, with the changes up to record seq, which must not be later.
func (c *Clocks) Read(id sim.NodeID, seq uint64, at sim.Time) Reading {
	var steps time.Duration
	rated := &sim.Record{} // the latest change of rate
	for _, r := range c.changes[id] {
		switch {
		case r.Seq > seq:
		case r.Due != 0:
			steps += time.Duration(r.Due)
		default:
			rated = r
		}
	}
	ppm := int64(rated.K)
	hi, lo := bits.Mul64(uint64(at-rated.At), uint64(million+ppm))
	since, _ := bits.Div64(hi%million, lo, million)
	elapsed := rated.Local + time.Duration(since) + steps
	return Reading{Wall: c.start.Add(elapsed), Skew: elapsed - time.Duration(at), PPM: ppm}
}
