package faults

import "distsim/sim"

// DiskFull makes operations fail that need disk space: creating a file and extending one. Writes
// within a file, syncs, renames and removals still work.
//
// For a guest, space is blocks of 4,096 bytes: a write stops short at the first block that is neither
// written nor preallocated, even in a hole, and `ftruncate` needs none. The process may terminate
// itself, so the node counts as down. Healing frees space, and restarts a process that has terminated
// itself.
type DiskFull struct{ Storage }

func (DiskFull) Kind() Kind       { return "disk_full" }
func (f DiskFull) String() string { return spell(f) }
func (f DiskFull) tells() string  { return f.disks() + " is full" }

func (f DiskFull) visit(v fieldVisitor) Fault {
	f.Storage.fields(v)
	return f
}

func (f DiskFull) validate() error       { return f.Storage.check() }
func (DiskFull) blocked(*arena) error    { return nil }
func (f DiskFull) apply(s *arena) func() { return f.disturb(s, sim.DiskRule{Full: true}) }
func (DiskFull) within(Model) error      { return nil }
func (DiskFull) weaker() []Fault         { return nil }
func (f DiskFull) stops() Target         { return f.Target }
func (DiskFull) draw(d *dice) Fault      { return DiskFull{Storage{Target: d.aim(4, 2)}} }
