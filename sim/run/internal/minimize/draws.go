package minimize

import (
	"distsim/faults"
	"distsim/sim"
)

// A draw is a random decision within a step.
type draw struct {
	name          string
	value, lo, hi int64
	purpose       sim.Purpose
	duration      bool
}

// isDraw reports whether a decision belongs to a step. The schedule itself decides on the times and fates of messages and syncs.
func isDraw(id *sim.Identity, o *sim.Outcomes) bool {
	switch id.Purpose {
	case sim.ForValue:
		return id.Subject == sim.OfNode
	case sim.ForKept, sim.ForTorn:
		return true
	case sim.ForFailure, sim.ForPhantom, sim.ForMisdirect:
		return o.PPM > 0
	}
	return false
}

// Choose gives a step its own draws, within their declared ranges.
func (p *player) Choose(id sim.Identity, o sim.Outcomes, drawn int64) int64 {
	switch {
	case p.world == nil || len(p.out) == 0:
		return drawn
	case !isDraw(&id, &o):
		return p.undecided(id, drawn)
	}
	d := draw{name: id.Name, purpose: id.Purpose, value: drawn, hi: o.N - 1}
	switch o.Kind {
	case sim.Value:
		d.lo, d.hi, d.duration = int64(o.Dist.Min()), int64(o.Dist.Max()), true
	case sim.Chance:
		d.lo, d.hi = int64(min(o.PPM/1_000_000, 1)), int64(min(o.PPM, 1))
	}
	p.decide(&d)
	if d.value != drawn {
		p.compiler.override(faults.Override{ID: id, Kind: o.Kind, Value: d.value})
	}
	s := &p.out[len(p.out)-1]
	p.draws = append(p.draws, d)
	s.draws = p.draws[len(p.draws)-len(s.draws)-1:]
	return d.value
}

// decide gives a draw the value that the running step lists for it.
func (p *player) decide(d *draw) {
	for i := range p.wanted[:min(len(p.wanted), 64)] {
		if w := &p.wanted[i]; p.drawn>>i&1 == 0 && w.name == d.name && w.purpose == d.purpose {
			p.drawn |= 1 << i
			d.value = min(max(w.value, d.lo), d.hi)
			return
		}
	}
	if p.redraw {
		d.value = d.lo + p.random.below(d.hi-d.lo+1)
	}
}

// undecided keeps the seed from losing or duplicating a message, since that is up to the schedule.
func (p *player) undecided(id sim.Identity, drawn int64) int64 {
	if p.compiler != nil {
		p.compiler.drawn[id] = drawn
	}
	if id.Purpose == sim.ForLoss || id.Purpose == sim.ForDuplicate {
		return 0
	}
	return drawn
}
