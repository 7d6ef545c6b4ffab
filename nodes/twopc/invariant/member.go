package invariant

import "distsim/sim"

// member is the mirror of one machine.
type member struct {
	id          sim.NodeID
	world       *sim.World
	incarnation uint32
	node        Node    // of that incarnation; nil: down, or none
	seen        int     // of its changes
	fates       *fates  // shared by all
	touched     []*fate // those of which it said something in this incarnation

	file   string
	reader Disk // nil: it need not save anything itself
}

// update finds what is new.
func (m *member) update(w *sim.World, k *knowledge) []Change {
	if m.node == nil || !w.Up(m.id) || w.Incarnation(m.id) != m.incarnation {
		m.crash(k)
		m.incarnation = w.Incarnation(m.id)
		if m.node, _ = w.Node(m.id).(Node); m.node == nil {
			return nil
		}
	}
	all := m.node.Changes()
	fresh := all[m.seen:]
	m.seen = len(all)
	return fresh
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
