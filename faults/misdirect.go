package faults

import "distsim/sim"

// Misdirect makes syncs write to the wrong place with a probability of PPM parts per million: one of
// the writes that the sync covers overwrites another part of its file, and its own place keeps the old
// bytes. Reads come from memory and are correct until a crash.
//
// Each sync is decided when it is issued. After healing, later syncs write to the right place; nothing
// is moved back. The probabilities of overlapping faults add up.
type Misdirect struct {
	PPM int64
	Storage
}

func (Misdirect) Kind() Kind       { return "misdirect" }
func (f Misdirect) String() string { return spell(f) }
func (f Misdirect) tells() string  { return f.disks() + " writes to the wrong places" }

func (f Misdirect) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	f.Storage.fields(v)
	return f
}

func (f Misdirect) validate() error    { return firstError(checkPPM(f.PPM), f.Storage.check()) }
func (Misdirect) blocked(*arena) error { return nil }
func (f Misdirect) apply(s *arena) func() {
	return f.disturb(s, sim.DiskRule{Misdirect: uint32(f.PPM)})
}
func (Misdirect) within(Model) error { return nil }

func (f Misdirect) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, Misdirect{ppm, f.Storage})
	}
	return out
}

func (Misdirect) draw(d *dice) Fault {
	return Misdirect{1 + d.below("ppm", million), Storage{Target: d.aim(4, 2)}}
}
