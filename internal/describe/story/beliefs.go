package story

import (
	"slices"

	"distsim/sim"
)

// Belief is what a machine showed of itself from a record on, until its next one.
type Belief struct {
	Node   sim.NodeID
	Record uint64
	Role   string     // as its view has it; "": it shows none
	Term   string     // likewise
	Leader sim.NodeID // whom it took for the leader, itself if it led; 0: nobody
	Leads  bool
	Stands bool   // for election
	Lock   string // in whose critical section it was; "": none
	Down   bool
	Paused bool
}

// Beliefs lists what all machines believed, machine by machine in the order of time: the
// tracks of a picture of the whole run.
func (t *Teller) Beliefs() []Belief {
	var out []Belief
	for _, id := range slices.Concat(t.servers, t.clients) {
		for _, s := range t.cast.scenes[id] {
			out = append(out, Belief{Node: id, Record: s.seq, Role: s.role, Term: s.term, Leader: s.leader,
				Leads: s.leads(), Stands: s.stands(), Lock: s.lock, Down: s.down, Paused: s.paused})
		}
	}
	return out
}
