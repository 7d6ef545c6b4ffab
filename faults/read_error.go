package faults

import "distsim/sim"

// ReadError makes reads fail while it lasts: File.Read returns an error, and File.Bytes
// terminates the process, as a fault in a memory-mapped file does. Writes and syncs still
// work. The process may terminate itself, so the node counts towards the limit on servers that are down. After healing
// reads work again, and a process that has terminated itself is restarted.
type ReadError struct{ Storage }

func (ReadError) Kind() Kind       { return "read_error" }
func (f ReadError) String() string { return spell(f) }
func (f ReadError) tells() string  { return "reads from " + f.disks() + " fail" }

func (f ReadError) visit(v fieldVisitor) Fault {
	f.Storage.fields(v)
	return f
}

func (f ReadError) validate() error       { return f.Storage.check() }
func (ReadError) blocked(*arena) error    { return nil }
func (f ReadError) apply(s *arena) func() { return f.disturb(s, sim.DiskRule{ReadError: true}) }
func (ReadError) within(Model) error      { return nil }
func (ReadError) weaker() []Fault         { return nil }
func (f ReadError) stops() Target         { return f.Target }
func (ReadError) draw(d *dice) Fault      { return ReadError{Storage{Target: d.aim(4, 2)}} }
