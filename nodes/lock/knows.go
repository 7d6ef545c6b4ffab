package lock

import (
	"fmt"
	"slices"

	"distsim/nodes/raft/invariant"
	"distsim/sim"
)

// HolderKnows returns the liveness invariant lock.holder-knows, for one world: a Client that renews or
// closes its session knows of every lock that the session holds. A lock that it has forgotten is not freed until
// it exits, which would hide the bug from a check at the end.
func HolderKnows() sim.Invariant { return &holderKnows{} }

type holderKnows struct {
	servers []*Server // of all incarnations: one that has crashed may have applied the most
}

func (*holderKnows) Name() string { return "lock.holder-knows" }

func (k *holderKnows) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	if s, ok := w.Node(id).(*Server); ok && s.raft != nil && !slices.Contains(k.servers, s) {
		k.servers = append(k.servers, s)
	}
	return nil
}

func (k *holderKnows) Leaves(w *sim.World, from, _ sim.NodeID, m sim.Message) *sim.Violation {
	switch m := m.(type) {
	case *KeepAlive:
		return k.check(w, from, m.Session, "it keeps sending lock.KeepAlive, so the lock is never freed")
	case *Request:
		if m.Verb == Close {
			return k.check(w, from, m.Session, "only closing the session frees the lock")
		}
	}
	return nil
}

func (k *holderKnows) check(w *sim.World, client sim.NodeID, id SessionID, harm string) *sim.Violation {
	u, ok := w.Node(client).(*user)
	if !ok || u.locks.phase != open || u.locks.id != id {
		return nil
	}
	s := k.furthest()
	if s == nil || s.table.sessions[id] == nil {
		return nil
	}
	kept, server := s.table.sessions[id], s.env.ID()
	for _, name := range kept.holds {
		if !u.locks.knowsOf(name, kept) {
			v := &sim.Violation{Stalled: true, Nodes: []sim.NodeID{client, server}, Subject: name, Fields: []sim.Place{{Node: server, Field: "held"}},
				Detail: fmt.Sprintf("session %v holds %s, and %v does not know that; %s", id, name, client, harm)}
			return v.Titled("%v holds %s without knowing it", client, name)
		}
	}
	return nil
}

// furthest is the server that has applied the most. No client has heard of anything later.
func (k *holderKnows) furthest() (best *Server) {
	var most uint64
	for _, s := range k.servers {
		var state invariant.State
		if s.raft.Group(raftPart).Observe(&state); best == nil || state.Applied > most {
			best, most = s, state.Applied
		}
	}
	return best
}

// knowsOf reports whether the user holds a lock, is releasing it, or is about to hear of its grant.
func (s *Session) knowsOf(lock string, kept *session) bool {
	if a := s.ask; a != nil && a.request.Lock == lock && (a.request.Verb == Release || a.request.N == kept.n && kept.answer.status == Granted) {
		return true
	}
	return slices.ContainsFunc(s.held, func(g Grant) bool { return g.Lock == lock })
}

// Sessions lists those that are open in the server's table, oldest first.
func (s *Server) Sessions() (all []SessionID) {
	if s.table != nil {
		for _, x := range s.table.live {
			all = append(all, x.id)
		}
	}
	return all
}
