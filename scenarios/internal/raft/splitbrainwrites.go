package raft

import (
	"fmt"
	"slices"

	"distsim/internal/text/english"
	"distsim/nodes/primary"
	"distsim/sim"
	"distsim/sim/history"
)

// nothingThrownAway looks at what a primary does with its store when it steps down, and at what crashes erase.
// A write is acknowledged once its client has the reply, which may be after the server has discarded it.
type nothingThrownAway struct {
	received map[receipt]history.ID
	answers  sim.PerNode[int] // how many of each client are in received
}

// receipt is a reply of a server that has completed a client's operation.
type receipt struct {
	from       sim.NodeID
	process, n int
}

func (*nothingThrownAway) Name() string { return ackedKept }

func (c *nothingThrownAway) Check(w *sim.World, node sim.NodeID) *sim.Violation {
	server := node
	if node.IsClient() {
		server = c.noteAnswer(w, node)
	}
	if v := c.discardedBy(w, server); v != nil {
		return v
	}
	return lostAfterCrash(w, node)
}

// noteAnswer returns the server whose reply has just completed an operation of a client; 0 if there is none.
func (c *nothingThrownAway) noteAnswer(w *sim.World, client sim.NodeID) sim.NodeID {
	known := c.answers.Of(client)
	if *known == w.Answers(client) {
		return 0
	}
	*known = w.Answers(client)
	if c.received == nil {
		c.received = map[receipt]history.ID{}
	}
	delivery, seq := w.Trigger()
	for _, o := range slices.Backward(w.PeekHistory()) {
		if o.ID.Client == client.Ordinal() && o.Outcome == history.OK && o.Returned > seq {
			c.received[receipt{delivery.Peer, o.Process, o.ID.N}] = o.ID
			return delivery.Peer
		}
	}
	return 0
}

// discardedBy finds the writes that a server has thrown away although their clients have its replies.
func (c *nothingThrownAway) discardedBy(w *sim.World, id sim.NodeID) *sim.Violation {
	if !id.IsServer() {
		return nil
	}
	s, up := w.Node(id).(*primary.Server)
	if !up {
		return nil
	}
	var keys []string
	var last primary.Entry
	var op history.ID
	for _, r := range s.Discarded() {
		if acknowledged, ok := c.received[receipt{id, r.Process, r.N}]; ok {
			keys, last, op = append(keys, r.Entry.Key), r.Entry, acknowledged
		}
	}
	if keys == nil {
		return nil
	}
	slices.Sort(keys)
	v := discards(id, len(slices.Compact(keys)), last)
	v.Detail += fmt.Sprintf(" (%v)", op)
	return v
}

func discards(server sim.NodeID, keys int, example primary.Entry) *sim.Violation {
	return &sim.Violation{
		Headline: fmt.Sprintf("%v discards acknowledged writes", server),
		Detail: fmt.Sprintf("%v stepped down and discarded acknowledged writes to %s, such as %s = %q",
			server, english.Plural(keys, "key"), example.Key, example.Value),
		Nodes:  []sim.NodeID{server},
		Fields: []sim.Place{{Node: server, Field: "lost"}, {Node: server, Field: "role"}},
	}
}
