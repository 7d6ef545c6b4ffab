package faults

import "distsim/sim"

// Duplicate delivers messages twice with a probability of PPM parts per million, on all
// links or those of its Scope. The copy has its own latency. Messages that are already in flight
// arrive once. FIFO links duplicate nothing. Copies that are in flight when the fault heals
// still arrive.
type Duplicate struct {
	PPM int64
	Scope
}

func (Duplicate) Kind() Kind       { return "duplicate" }
func (f Duplicate) String() string { return spell(f) }
func (f Duplicate) tells() string  { return f.links() + " deliver messages twice" }

func (f Duplicate) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	f.Scope.fields(v)
	return f
}

func (f Duplicate) validate() error { return firstError(checkPPM(f.PPM), f.Scope.check()) }

func (Duplicate) blocked(*arena) error { return nil }

func (f Duplicate) apply(s *arena) func() {
	return f.disturb(s, sim.LinkRule{Duplicate: uint32(f.PPM)})
}

func (f Duplicate) within(m Model) error { return atMost("ppm", f.PPM, m.DuplicatePPM) }

func (f Duplicate) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, Duplicate{ppm, f.Scope})
	}
	return out
}

func (Duplicate) needs(m Model) []need {
	return []need{atLeast("DuplicatePPM", m.DuplicatePPM, 1)}
}

func (Duplicate) draw(d *dice) Fault {
	return Duplicate{1 + d.below("ppm", d.model.DuplicatePPM), d.scope()}
}

func (f Duplicate) load() int64       { return f.PPM }
func (Duplicate) bound(m Model) int64 { return m.DuplicatePPM }
