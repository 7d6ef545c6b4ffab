package invariant

import (
	"distsim/nodes/twopc/bank"
	"distsim/sim"
)

// witness is saved-before-said: what a message says is on its sender's disk when it
// leaves. Where nothing is saved it is noted-before-said: the sender has noted it.
type witness struct {
	*knowledge
	hears   func(bank.Tx, State)
	speaker *member
	unsaved Change   // what was heard and is not on the speaker's disk
	noted   []Change // by the speaker: crash-stop only
}

// Name is the invariant's name.
func (s *witness) Name() string {
	if s.system.CrashStop {
		return s.system.Prefix + "noted-before-said"
	}
	return s.system.Prefix + "saved-before-said"
}

// Leaves judges a message that leaves.
func (s *witness) Leaves(w *sim.World, from, to sim.NodeID, m sim.Message) *sim.Violation {
	said, ok := m.(Speaker)
	if !ok || !from.IsServer() {
		return nil
	}
	s.speaker, s.unsaved = s.member(w, from), Change{}
	lacks := " before persisting that state"
	if s.system.CrashStop {
		if node, ok := w.Node(from).(Node); ok {
			s.noted, lacks = node.Changes(), " before reaching that state"
		}
	}
	said.Says(s.hears)
	if s.unsaved.State == 0 {
		return nil
	}
	v := violation([]sim.NodeID{from}, s.unsaved.Tx, "%v reports to %v that %v is %v%s", from, to, s.unsaved.Tx, s.unsaved.State, lacks)
	if s.system.CrashStop {
		return v.Titled("%v reports too early that %v is %v", from, s.unsaved.Tx, s.unsaved.State)
	}
	return v.Titled("%v reports that %v is %v before persisting it", from, s.unsaved.Tx, s.unsaved.State)
}

func (s *witness) hear(tx bank.Tx, state State) {
	f := s.fates.of(tx)
	done := s.speaker.saved(f, state)
	if s.system.CrashStop {
		done = s.hasNoted(tx, state)
		f.said(s.speaker.id, state)
	}
	if !done {
		s.unsaved = Change{Tx: tx, State: state}
	}
	if state == Committed {
		f.at(s.speaker.id).told = true
	}
}

// hasNoted looks at the latest notes first: most messages are about those.
func (s *witness) hasNoted(tx bank.Tx, state State) bool {
	for i := len(s.noted) - 1; i >= 0; i-- {
		if c := &s.noted[i]; c.Tx == tx && c.State == state {
			return true
		}
	}
	return false
}

// said counts what has left, though the speaker may be struck before its step is over,
// and then nobody sees what it has noted.
func (f *fate) said(id sim.NodeID, state State) {
	switch state {
	case Prepared:
		f.at(id).promised = true
	case Committed:
		f.committed = with(f.committed, id)
	case Aborted:
		f.aborted = with(f.aborted, id)
	}
}
