package faults

import "distsim/sim"

// Loss drops messages with a probability of PPM parts per million, on all links or those
// of its Scope, in addition to the loss that the network is configured with. Messages
// that are already in flight still arrive. FIFO links lose nothing.
type Loss struct {
	PPM int64
	Scope
}

func (Loss) Kind() Kind       { return "loss" }
func (f Loss) String() string { return spell(f) }
func (f Loss) tells() string  { return f.links() + " lose messages" }

func (f Loss) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	f.Scope.fields(v)
	return f
}

func (f Loss) validate() error { return firstError(checkPPM(f.PPM), f.Scope.check()) }

// checkPPM says whether a chance is one.
func checkPPM(ppm int64) error {
	switch {
	case ppm == 0:
		return missing("ppm", "the probability in parts per million, such as 100000 for one in ten")
	case ppm < 0 || ppm > million:
		return outside("ppm", ppm, "1 … %d (parts per million)", million)
	}
	return nil
}

func (Loss) blocked(*arena) error { return nil }

func (f Loss) apply(s *arena) func() {
	return f.disturb(s, sim.LinkRule{Loss: uint32(f.PPM)})
}

func (f Loss) within(m Model) error { return atMost("ppm", f.PPM, m.LossPPM) }

func (f Loss) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, Loss{ppm, f.Scope})
	}
	return out
}

func (Loss) needs(m Model) []need { return []need{atLeast("LossPPM", m.LossPPM, 1)} }

func (Loss) draw(d *dice) Fault {
	return Loss{1 + d.below("ppm", d.model.LossPPM), d.scope()}
}

func (f Loss) load() int64       { return f.PPM }
func (Loss) bound(m Model) int64 { return m.LossPPM }
