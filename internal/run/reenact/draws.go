package reenact

import (
	"time"

	"distsim/faults"
	"distsim/sim"
)

// A draw is a random decision within a step. No move picks its value: a move keeps it, drops it, or has it drawn again.
type draw struct {
	Name     string
	value    int64
	purpose  sim.Purpose
	Duration bool
	origin   uint64 // of the draw that the plan's seed gives this value to, which may be another one by now; 0: there is none
	seeded   bool   // it still is exactly that value
	Fresh    bool   // the next run draws it again
}

// OriginOf names a draw in a word that is not 0.
func OriginOf(id sim.Identity) uint64 { return sim.Draw(0, id) | 1 }

// Origins are those of the values that a run has used. Two nodes that get the same values of the seed would tie in every round.
type Origins map[uint64]bool

// Reuses enters an origin, and reports whether it was there before.
func (all Origins) Reuses(origin uint64) bool {
	known := origin != 0 && all[origin]
	all[origin] = true
	return known
}

// A named value is what two draws have in common if they collide.
type namedValue struct {
	name  string
	value int64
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

// Choose gives a step its own draws.
func (p *player) Choose(id sim.Identity, o sim.Outcomes, drawn int64) int64 {
	switch {
	case p.World == nil || len(p.out) == 0:
		return drawn
	case !isDraw(&id, &o):
		return p.undecided(id, drawn)
	}
	s := &p.out[len(p.out)-1]
	d := draw{Name: id.Name, purpose: id.Purpose, value: drawn, Duration: o.Kind == sim.Value}
	if p.walk != nil { // it selects no draws
		d.value = p.sample(&o)
	} else {
		d.origin, d.seeded = OriginOf(id), true
		p.decide(&d, &o, s.Draws)
		p.luck.noteDraw(&id, &o, d.value)
	}
	if d.value != drawn {
		p.compiler.overrideDraw(faults.Override{ID: id, Kind: o.Kind, Value: d.value}, d.origin)
	}
	p.draws = append(p.draws, d)
	s.Draws = p.draws[len(p.draws)-len(s.Draws)-1:]
	return d.value
}

// decide replaces the seed's value of a draw with the one that the running step lists. The step has made some draws before.
func (p *player) decide(d *draw, o *sim.Outcomes, before []draw) {
	w := p.listed(d)
	again := false
	switch {
	case w == nil:
		again = p.Redraw
	case w.Fresh:
		again = true
	case d.purpose != sim.ForValue && o.Kind == sim.Pick: // of what a crash keeps, the most there is
		d.value, d.origin, d.seeded = min(w.value, o.N-1), 0, false
	case !gives(o, w.value):
		again = true
	case w.seeded && w.origin != d.origin:
		d.value = p.moved(w, o, before)
		d.origin, d.seeded = w.origin, d.value == w.value
	default:
		d.value, d.origin, d.seeded = w.value, w.origin, w.seeded
	}
	if again || p.origins.Reuses(d.origin) {
		d.value, d.origin, d.seeded = p.sample(o), 0, false
	}
}

// listed takes the running step's next draw of the same name, or returns nil.
func (p *player) listed(d *draw) *draw {
	for i := range p.wanted[:min(len(p.wanted), 64)] {
		if w := &p.wanted[i]; p.drawn>>i&1 == 0 && w.Name == d.Name && w.purpose == d.purpose {
			p.drawn |= 1 << i
			return w
		}
	}
	return nil
}

// gives reports whether a value is one of some outcomes.
func gives(o *sim.Outcomes, v int64) bool {
	switch o.Kind {
	case sim.Chance:
		return v == 0 && o.PPM < million || v == 1 && o.PPM > 0
	case sim.Value:
		return o.Dist.Gives(time.Duration(v), time.Duration(v))
	}
	return v < o.N
}

// sample draws one of some outcomes, each as often as a seed does.
func (p *player) sample(o *sim.Outcomes) int64 {
	switch {
	case o.Kind == sim.Pick:
		return p.Random.Below(o.N)
	case p.evenly:
		return p.sampleEvenly(o)
	case o.Kind == sim.Value:
		return int64(o.Dist.Sample(p.Random.next()))
	case p.Random.Below(million)+int64(o.PPM) >= million:
		return 1
	}
	return 0
}

// sampleEvenly draws a chance or a duration as walks do without the rule PlausibleSchedules: any value between its bounds.
func (p *player) sampleEvenly(o *sim.Outcomes) int64 {
	least, most := int64(o.Dist.Min()), int64(o.Dist.Max())
	if o.Kind == sim.Chance {
		least, most = int64(min(o.PPM/million, 1)), int64(min(o.PPM, 1))
	}
	return least + p.Random.Below(most-least+1)
}

// keptOutcomes is how many outcomes a moved value still tells apart.
const keptOutcomes = 1024

// moved is a value of the seed for another draw than its own. That one may still happen, perhaps only with the corrected code.
// So that the two do not collide, a value from a large range changes a little. Draws of one name in one step count as the
// digits of one value.
func (p *player) moved(w *draw, o *sim.Outcomes, before []draw) int64 {
	spread := spreadOf(o)
	if p.collided[namedValue{w.Name, w.value}] {
		return w.value
	}
	if spread == 0 && o.Kind == sim.Pick && isLowDigit(w.Name, o.N, before) {
		return (w.value + 1 + p.Random.Below(o.N-1)) % o.N
	}
	if spread == 0 {
		return w.value
	}
	by := 1 + p.Random.Below(spread)
	for _, v := range [...]int64{w.value - by, w.value + by} {
		if v >= 0 && gives(o, v) {
			return v
		}
	}
	return p.sample(o)
}

// spreadOf is by how much a moved value changes at most. It is 0 for a small range.
func spreadOf(o *sim.Outcomes) int64 {
	if o.Kind == sim.Value {
		return int64(o.Dist.Usual()-o.Dist.Min()) / (keptOutcomes / 2)
	}
	return o.N / keptOutcomes
}

// isLowDigit reports whether the earlier draws of a name, of n outcomes each, have more than keptOutcomes together.
func isLowDigit(name string, n int64, before []draw) bool {
	outcomes := int64(1)
	for i := 0; i < len(before) && outcomes <= keptOutcomes; i++ {
		if before[i].Name == name {
			outcomes *= n
		}
	}
	return outcomes > keptOutcomes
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
