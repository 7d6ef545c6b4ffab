package faults

import (
	"fmt"

	"distsim/sim"
)

// Corrupt damages messages with a probability of PPM parts per million, on all links or
// those of its Scope. The receiver detects the damage by a checksum and drops the
// message. With Undetected it does not: messages that implement sim.Corruptible arrive
// altered, all others are dropped.
//
// Each message is decided when it is sent: those in flight stay intact, and healing does
// not repair damaged ones. FIFO links retransmit, so they deliver no damaged messages.
// The probabilities of overlapping faults add up.
type Corrupt struct {
	PPM        int64
	Undetected bool
	Scope
}

func (Corrupt) Kind() Kind       { return "corrupt" }
func (f Corrupt) String() string { return spell(f) }
func (f Corrupt) tells() string  { return f.links() + " corrupt messages" }

func (f Corrupt) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	v.Flag("undetected", &f.Undetected)
	f.Scope.fields(v)
	return f
}

func (f Corrupt) validate() error { return firstError(checkPPM(f.PPM), f.Scope.check()) }

func (Corrupt) blocked(*arena) error { return nil }

func (f Corrupt) apply(s *arena) func() {
	if f.Undetected {
		return f.disturb(s, sim.LinkRule{Altered: uint32(f.PPM)})
	}
	return f.disturb(s, sim.LinkRule{Corrupt: uint32(f.PPM)})
}

func (f Corrupt) within(m Model) error {
	if f.Undetected && !m.Undetected {
		return fmt.Errorf("undetected corruption is not allowed")
	}
	return atMost("ppm", f.PPM, m.CorruptPPM)
}

func (f Corrupt) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, Corrupt{ppm, f.Undetected, f.Scope})
	}
	if f.Undetected {
		out = append(out, Corrupt{f.PPM, false, f.Scope})
	}
	return out
}

func (Corrupt) needs(m Model) []need {
	return []need{atLeast("CorruptPPM", m.CorruptPPM, 1)}
}

func (Corrupt) draw(d *dice) Fault {
	return Corrupt{1 + d.below("ppm", d.model.CorruptPPM), d.model.Undetected && d.below("undetected", 2) == 1, d.scope()}
}

func (f Corrupt) load() int64       { return f.PPM }
func (Corrupt) bound(m Model) int64 { return m.CorruptPPM }
