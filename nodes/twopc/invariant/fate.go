package invariant

import (
	"slices"

	"distsim/nodes/twopc/bank"
	"distsim/sim"
)

// fates is all that is known of all transactions.
type fates struct {
	all    map[bank.Tx]*fate
	recent [16]*fate // by client: events are about the few that are under way
}

// fate is all that is known of a transaction.
type fate struct {
	tx           bank.Tx
	participants []sim.NodeID
	committed    []sim.NodeID // who has, and has not forgotten it
	aborted      []sim.NodeID // likewise
	votes        []vote       // that were heard, and not forgotten
	stances      []stance

	room struct { // in which the lists begin
		committed, aborted [few]sim.NodeID
		votes              [few]vote
		stances            [few]stance
	}
}

// vote is a yes that a coordinator has heard.
type vote struct{ by, heard sim.NodeID }

// stance is what is known of a transaction at one machine.
type stance struct {
	id       sim.NodeID
	state    State  // what it last said
	saved    State  // what is last on its disk
	ever     uint16 // a bit for each state that has been on its disk
	promised bool   // it has voted yes
	touched  bool   // the transaction is in member.touched
	told     bool   // it has told others that it has committed
}

// few is the room that a transaction's lists begin with: most involve no more machines.
const few = 4

func (fs *fates) of(tx bank.Tx) *fate {
	recent := &fs.recent[uint(2*tx.Process+tx.N&1)%uint(len(fs.recent))]
	if f := *recent; f != nil && f.tx == tx {
		return f
	}
	f := fs.all[tx]
	if f == nil {
		f = &fate{tx: tx}
		f.committed, f.aborted, f.votes, f.stances = f.room.committed[:0], f.room.aborted[:0], f.room.votes[:0], f.room.stances[:0]
		fs.all[tx] = f
	}
	*recent = f
	return f
}

// at is the stance of a machine, valid until that of another is asked for.
func (f *fate) at(id sim.NodeID) *stance {
	for i := range f.stances {
		if f.stances[i].id == id {
			return &f.stances[i]
		}
	}
	f.stances = append(f.stances, stance{id: id})
	return &f.stances[len(f.stances)-1]
}

// crash leaves of what a machine had in memory what it is bound to.
func (f *fate) crash(id sim.NodeID) {
	s := f.at(id)
	s.state, s.touched = s.bound(), false
	if s.state != Committed {
		f.committed = without(f.committed, id)
	}
	if s.state != Aborted {
		f.aborted = without(f.aborted, id)
	}
	f.votes = slices.DeleteFunc(f.votes, func(v vote) bool { return v.heard == id })
}

// bound is the state that binds the machine after a crash. An announced commit binds it, wherever
// that is stored. A commit on its disk that it neither promised nor announced may be only a
// coordinator's proposal.
func (s *stance) bound() State {
	switch {
	case s.told:
		return Committed
	case s.saved == Committed && !s.hasSaved(Prepared):
		return 0
	default:
		return s.saved
	}
}

func (s *stance) hasSaved(state State) bool { return s.ever&(1<<state) != 0 }

func without(list []sim.NodeID, id sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(list, func(x sim.NodeID) bool { return x == id })
}

func with[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}
