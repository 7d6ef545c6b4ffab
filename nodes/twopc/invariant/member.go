package invariant

import "distsim/sim"

// member is the mirror of one machine.
type member struct {
	id      sim.NodeID
	world   *sim.World
	locker  Locker  // its node, if that has locks
	seen    int     // of its changes
	fates   *fates  // shared by all
	touched []*fate // those of which it said something in this incarnation

	file   string
	reader Disk // nil: it need not save anything itself
}

// crash leaves of what the machine had in memory what its disk has. What it has
// decided and forgotten does not count as decided: it may be told otherwise now.
func (m *member) crash(k *knowledge) {
	if !k.system.CrashStop {
		m.read()
		for _, f := range m.touched {
			f.crash(m.id)
		}
	}
	m.touched, m.seen = m.touched[:0], 0
}

// read takes in what has become durable.
func (m *member) read() {
	if m.reader == nil {
		return
	}
	file := m.world.Durable(m.id, m.file)
	for c, ok := m.reader.Next(file); ok; c, ok = m.reader.Next(file) {
		s := m.fates.of(c.Tx).at(m.id)
		s.saved, s.ever = c.State, s.ever|1<<c.State
	}
}

// saved reports whether a state has got onto the disk. It may have gone on since: a
// pause can hold a message back.
func (m *member) saved(f *fate, s State) bool {
	if m.reader == nil || f.at(m.id).hasSaved(s) {
		return true
	}
	m.read()
	return f.at(m.id).hasSaved(s)
}
