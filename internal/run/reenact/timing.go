package reenact

import "distsim/sim"

// A Bound says that one step happens at least a gap after another. With a negative gap it is a deadline for the other.
type Bound struct {
	From, To int32
	Gap      sim.Time
}

// A wait is a timer that was armed when a step of its node began, or when the run ended.
type wait struct {
	Armed, Step int32 // step is none at the end
	Period      sim.Time
	Fires       bool // in that step
}

// timing collects the constraints that the steps of a run put on their times, so that a search can give them others.
type timing struct {
	Causes    []Bound // in the order of their later steps
	Deadlines []Bound
	Waits     []wait
}

// noteStep adds the constraints of a step that begins.
func (p *player) noteStep(n *node, o *Step) {
	o.previous = n.latest
	if n.latest != None {
		gap := max(n.busyUntil-p.out[n.latest].At, 0)
		if o.Kind == Boot {
			gap = p.downtime
		}
		p.Causes = append(p.Causes, Bound{n.latest, o.ID, gap})
	}
	if o.Kind != Crash || !p.sleeps(n) {
		p.noteWaits(n, o.ID)
	}
}

// sleeps reports whether the model lets a node be paused at any time.
func (p *player) sleeps(n *node) bool {
	return n.Pauses && (n.ID.IsClient() || p.Model.MaxDown >= p.Model.Servers)
}

func (p *player) noteWaits(n *node, step int32) {
	for i := range n.timers {
		t := &n.timers[i]
		if armed := get(p.byRecord, int(t.Step)); armed != None {
			p.Waits = append(p.Waits, wait{Armed: armed, Step: step, Period: sim.Time(t.Due) - p.out[armed].At, Fires: t == p.firing})
		}
	}
}

// noteDelivery adds the constraints of the message of the latest step.
func (p *player) noteDelivery(m *message) {
	step, held, flight := int32(len(p.out)-1), min(m.sent-p.out[m.source].At, 2*p.sync.usual), p.message
	if m.From == m.To {
		flight = span{most: 4 * p.Margin()}
	}
	p.Causes = append(p.Causes, Bound{m.after, step, m.sent - p.out[m.after].At + flight.least})
	p.Deadlines = append(p.Deadlines, Bound{step, m.after, -held - flight.most})
}

// Margin separates steps. It leaves room for the nanoseconds by which the player orders simultaneous ones.
func (p *player) Margin() sim.Time { return p.message.least/500 + 20 }
