package faults

import "distsim/sim"

// PhantomWrite makes syncs lie with a probability of PPM parts per million: they take their time and
// report success, but the data never reaches the disk. Only a crash that loses the page cache reveals
// it.
//
// After healing, later syncs are honest; data that they do not cover again stays lost. No protocol
// survives this on a majority. The probabilities of overlapping faults add up.
type PhantomWrite struct {
	PPM int64
	Storage
}

func (PhantomWrite) Kind() Kind       { return "phantom_write" }
func (f PhantomWrite) String() string { return spell(f) }
func (f PhantomWrite) tells() string {
	return f.disks() + " acknowledges writes without persisting them"
}

func (f PhantomWrite) visit(v fieldVisitor) Fault {
	v.Int("ppm", &f.PPM)
	f.Storage.fields(v)
	return f
}

func (f PhantomWrite) validate() error    { return firstError(checkPPM(f.PPM), f.Storage.check()) }
func (PhantomWrite) blocked(*arena) error { return nil }
func (f PhantomWrite) apply(s *arena) func() {
	return f.disturb(s, sim.DiskRule{Phantom: uint32(f.PPM)})
}
func (PhantomWrite) within(Model) error { return nil }

func (f PhantomWrite) weaker() []Fault {
	var out []Fault
	for _, ppm := range halves(f.PPM) {
		out = append(out, PhantomWrite{ppm, f.Storage})
	}
	return out
}

func (PhantomWrite) draw(d *dice) Fault {
	return PhantomWrite{1 + d.below("ppm", million), Storage{Target: d.aim(4, 2)}}
}
