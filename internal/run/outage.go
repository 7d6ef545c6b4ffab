package run

import (
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Outages are faults that make a protocol give up: all messages of one type are lost for longer than its
// longest timeout, while everything else works. One in eight seeds of a hunt has one, and no other fault.
// The fault model must allow filter.
type Outages struct {
	Types   []string      // of messages, as in faults.Filter
	Timeout time.Duration // the longest that any node waits before it gives up
}

const outageEvery = 8 // seeds

// scripted is the faults of a plan that lists none, or nil if a planner is to generate them.
func (t *attempt) scripted() []faults.Entry {
	s, seed := t.system, t.plan.Seed
	if s.Outages == nil || len(s.Outages.Types) == 0 || !t.opt.Thorough || t.opt.Excerpt != nil || seed%outageEvery != 0 {
		return s.scripted(seed)
	}
	return s.Outages.of(seed, s.Model.Most)
}

// of is the outage of a seed. The types take turns. It begins within a quarter of the timeout, lasts a fifth
// longer than that, and is made of filters that last most each, if the model has such a limit.
func (o *Outages) of(seed uint64, most time.Duration) (plan []faults.Entry) {
	lost := faults.Filter{Type: o.Types[seed/outageEvery%uint64(len(o.Types))]}
	draw := sim.Draw(seed, sim.Identity{Subject: sim.OfPlanner, Name: "outage at", K: 1})
	at := time.Duration(draw % uint64(o.Timeout/4+1)).Truncate(time.Millisecond)
	for left := o.Timeout + o.Timeout/5; left > 0; {
		lasts := left
		if most > 0 {
			lasts = min(left, most)
		}
		plan = append(plan, faults.Entry{Fault: lost, At: sim.Time(at), For: lasts})
		at, left = at+lasts, left-lasts
	}
	return plan
}

// countProbes takes the coverage points that are not in the trace.
func (t *attempt) countProbes() {
	if t.opt.Thorough && t.setup.Probes != nil {
		t.result.probes = t.setup.Probes()
	}
}
