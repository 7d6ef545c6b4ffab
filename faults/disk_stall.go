package faults

import "distsim/sim"

// DiskStall completes no sync while it lasts, not even those in progress; messages that wait for them
// are held. Reads and writes still work. Healing completes all syncs at once, in order; a crash
// discards them.
//
// If it affects a single file, syncs of other files behind a stalled one wait too, because the disk
// handles one at a time.
type DiskStall struct{ Storage }

func (DiskStall) Kind() Kind       { return "disk_stall" }
func (f DiskStall) String() string { return spell(f) }
func (f DiskStall) tells() string  { return f.disks() + " stalls" }

func (f DiskStall) visit(v fieldVisitor) Fault {
	f.Storage.fields(v)
	return f
}

func (f DiskStall) validate() error       { return f.Storage.check() }
func (DiskStall) blocked(*arena) error    { return nil }
func (f DiskStall) apply(s *arena) func() { return f.disturb(s, sim.DiskRule{Stall: true}) }
func (DiskStall) within(Model) error      { return nil }
func (DiskStall) weaker() []Fault         { return nil }
func (DiskStall) draw(d *dice) Fault      { return DiskStall{Storage{Target: d.aim(4, 2)}} }
