package shard

import (
	"strconv"

	"distsim/nodes/kv"
	"distsim/nodes/shard/votes"
	"distsim/nodes/twopc"
	"distsim/nodes/wal/record"
	"distsim/sim"
)

// Transactions on several shards are committed by two-phase commit (package twopc). Each group is one
// participant: what it votes and what it is told stands in its log, so a promise survives the crash of
// any member. The directory's servers coordinate; see coordinators.go.

// ToGroup carries a message of a coordinator to a group. Members that do not lead pass it on.
type ToGroup struct {
	Group       int
	Coordinator sim.NodeID
	Message     sim.Message // *twopc.Prepare, Commit or Abort
}

// FromGroup carries a group's answer, or its question about a transaction in doubt.
type FromGroup struct {
	Group   int
	Message sim.Message // *twopc.Vote, Ack or Inquiry
}

// Summary describes the message in a transcript.
func (m *ToGroup) Summary() string {
	return partOf(m.Group) + ": " + m.Message.(sim.Summarizer).Summary()
}

// Summary describes the message in a transcript.
func (m *FromGroup) Summary() string {
	return partOf(m.Group) + " says: " + m.Message.(sim.Summarizer).Summary()
}

// onTransaction puts what a coordinator says into the log. Applied answers. What a leader refuses that
// hands over is said again, or asked for (inquire).
func (g *member) onTransaction(m *ToGroup) {
	switch leader := g.raft.Leader(); {
	case g.raft.Leads():
		g.raft.Propose(transaction(m))
	case leader != 0:
		g.server.env.Send(leader, m)
	}
}

// transaction is the command for a message of a coordinator.
func transaction(m *ToGroup) []byte {
	head := func(kind command, tx twopc.Tx) []byte {
		return record.AppendUint(votes.AppendTx([]byte{byte(kind)}, tx), uint64(m.Coordinator))
	}
	switch m := m.Message.(type) {
	case *twopc.Prepare:
		return votes.AppendLegs(head(prepare, m.Tx), m.Legs)
	case *twopc.Commit:
		return record.AppendBool(head(settle, m.Tx), true)
	case *twopc.Abort:
		return record.AppendBool(head(settle, m.Tx), false)
	}
	panic("shard: a coordinator does not send " + m.Summary())
}

// Voted is what a command of a transaction leads to.
type Voted struct {
	To      sim.NodeID
	Answer  sim.Message // nil: none
	Written []string    // accounts that have changed
}

func (s *State) prepare(d *record.Decoder) *Voted {
	tx, from := votes.ReadTx(d), sim.NodeID(d.Uint())
	legs := votes.ReadLegs(d)
	for _, leg := range legs {
		if h := s.Holds(leg.Account); s.votes.Find(tx) == nil && (h == nil || h.leaving || !s.owner(h, h.Epoch)) {
			return &Voted{To: from, Answer: &twopc.Vote{Tx: tx}}
		}
	}
	v := &Voted{To: from}
	if vote := s.votes.Prepare(tx, from, legs, s.balance); vote != nil {
		v.Answer = vote
	}
	return v
}

// settle carries out a decision. A commit is acknowledged each time: the coordinator asks until it
// hears that.
func (s *State) settle(d *record.Decoder) *Voted {
	tx, v := votes.ReadTx(d), &Voted{To: sim.NodeID(d.Uint())}
	promise, commit := s.votes.End(tx), d.Bool()
	if !commit {
		return v
	}
	v.Answer = &twopc.Ack{Tx: tx}
	if promise == nil {
		return v
	}
	for i, leg := range promise.Legs {
		if leg.Amount != 0 {
			s.write(leg.Account, promise.Balances[i])
			v.Written = append(v.Written, leg.Account)
		}
	}
	return v
}

// balance is what an account holds.
func (s *State) balance(account string) int64 {
	value, found := s.Holds(account).Store.Get(account)
	if !found {
		return s.initial
	}
	n, err := strconv.ParseInt(value, 10, 64)
	if err != nil {
		panic("shard: " + account + " holds " + value + ", which is not a balance")
	}
	return n
}

func (s *State) write(account string, balance int64) {
	h := s.Holds(account)
	h.Store.Take(kv.Pair{Key: account, Value: strconv.FormatInt(balance, 10), Found: true})
	s.hash -= h.sum
	h.weigh()
	s.hash += h.sum
}

// voted answers the coordinator, and notes what must be copied again.
func (g *member) voted(v *Voted) {
	if !g.raft.Leads() {
		return
	}
	if v.Answer != nil {
		g.server.env.Send(v.To, &FromGroup{g.group, v.Answer})
	}
	for _, account := range v.Written {
		h := g.state.Holds(account)
		g.load[h.ID]++
		g.changed(h, account)
	}
	g.work()
}

// inquire asks all coordinators about transactions that have waited for their outcome for two ticks.
func (g *member) inquire() {
	for _, p := range g.state.votes.Live() {
		if g.doubts[p.Tx]++; g.doubts[p.Tx] > 2 {
			for _, id := range g.server.cfg.members(directory, g.server.env.Servers()) {
				g.server.env.Send(id, &FromGroup{g.group, &twopc.Inquiry{Tx: p.Tx}})
			}
		}
	}
	for tx := range g.doubts { //simlint:allow maprange removes keys
		if g.state.votes.Find(tx) == nil {
			delete(g.doubts, tx)
		}
	}
}
