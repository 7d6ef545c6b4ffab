package faults

import (
	"time"

	"distsim/sim"
)

// Reorder delays messages by up to Window with a probability of PPM parts per million, on all links or
// those of its Scope, so that later ones overtake them.
//
// Each message is decided when it is sent: those in flight keep their latency, and delayed ones stay
// delayed after healing. The copy of a duplicated message is not delayed. FIFO links keep order and
// latency. Overlapping faults decide independently, and their delays add up.
type Reorder struct {
	PPM    int64
	Window time.Duration
	Scope
}

func (Reorder) Kind() Kind       { return "reorder" }
func (f Reorder) String() string { return spell(f) }
func (f Reorder) tells() string  { return f.links() + " reorder messages" }

func (f Reorder) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	v.Duration("window", &f.Window)
	f.Scope.fields(v)
	return f
}

func (f Reorder) validate() error {
	switch {
	case f.Window == 0:
		return missing("window", "the largest extra latency, such as 50ms")
	case f.Window < 0 || f.Window > MaxDuration:
		return outside("window", f.Window, "more than 0s and at most %v", maxDurationText())
	}
	return firstError(checkPPM(f.PPM), f.Scope.check())
}

func (Reorder) blocked(*arena) error { return nil }

func (f Reorder) apply(s *arena) func() {
	return f.disturb(s, sim.LinkRule{Reorder: uint32(f.PPM), Window: f.Window})
}

func (f Reorder) within(m Model) error { return atMost("window", f.Window, m.Window) }

func (f Reorder) weaker() []Fault {
	var out []Fault
	for _, window := range halves(f.Window) {
		out = append(out, Reorder{f.PPM, window, f.Scope})
	}
	for _, ppm := range halves(f.PPM) {
		out = append(out, Reorder{ppm, f.Window, f.Scope})
	}
	return out
}

func (Reorder) needs(m Model) []need { return []need{atLeast("Window", m.Window, grain)} }

func (Reorder) draw(d *dice) Fault {
	window := max(grain, d.round(d.span("window", d.model.Window)))
	return Reorder{1 + d.below("ppm", million), window, d.scope()}
}

func (f Reorder) load() int64       { return int64(f.Window) }
func (Reorder) bound(m Model) int64 { return int64(m.Window) }
