// Package vr is Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012):
// normal operation, view changes, state transfer and the client table.
//
// All replicas may crash at once, so they persist their log and view numbers instead of running the
// paper's recovery protocol. A replica that has missed a view change keeps its log until the state
// transfer is complete.
//
// Contents: vr.go messages and state · normal.go requests · viewchange.go view changes and state
// transfer · disk.go persistence · bugs.go deliberate mistakes.
package vr

import (
	"time"

	"distsim/nodes/wal"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/testdata/protocols/kv"
)

const (
	// Timeout is how long a backup waits for the primary, and a client for a response.
	Timeout   = 200 * time.Millisecond
	heartbeat = Timeout / 4

	replicas = 3 // the view change relies on any two being a quorum
	quorum   = 2
)

// Cluster returns a function that adds three replicas and three clients to a world.
func Cluster(bug Bug) func(w *sim.World) {
	return func(w *sim.World) {
		var servers []sim.NodeID
		for range replicas {
			servers = append(servers, w.AddServer(func() sim.Node { return newReplica(bug) }))
		}
		for range 3 {
			w.AddClient(sim.Go(kv.Client(servers, Timeout)))
		}
	}
}

// The messages of the paper. Op and Commit are positions in the log, from 1.
type (
	prepare struct {
		View, Op, Commit int
		Request          kv.Request
	}
	prepareOK struct{ View, Op int }
	commit    struct{ View, Op, Commit int } // the heartbeat; Op is the end of the primary's log

	startViewChange struct{ View int }
	doViewChange    struct {
		View, LastNormal, Commit int
		Log                      []kv.Request
	}
	startView struct {
		View, Commit int
		Log          []kv.Request
	}

	getState struct{ View, After int }
	newState struct {
		View, After, Commit int
		Entries             []kv.Request
	}
)

type (
	heartbeatDue  struct{}
	viewChangeDue struct{}
)

type replica struct {
	bug  Bug
	env  *sim.Env
	disk wal.Log

	// Durable.
	view       int
	lastNormal int          // the latest view in which the status was normal
	log        []kv.Request // messages share it, so entries are never overwritten in place

	committed int // and executed
	data      kv.Map
	clients   map[sim.NodeID]*session // the client table

	acked [replicas + 1]int // on the primary: how much of the log each replica has, by ordinal
}

// session is a row of the client table.
type session struct {
	logged   int // the client's latest request in the log
	executed int // its latest executed request
	result   ops.Result
	waiting  sim.ReplyTo // for the result of request logged
}

func newReplica(bug Bug) sim.Node {
	return &replica{bug: bug, data: kv.Map{}, clients: map[sim.NodeID]*session{}}
}

func (r *replica) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	r.env = env
	switch m := m.(type) {
	case sim.Boot:
		r.onBoot()
	case kv.Request:
		r.onRequest(m)
	case prepare:
		r.onPrepare(m)
	case prepareOK:
		r.onPrepareOK(from, m)
	case heartbeatDue:
		r.onHeartbeatDue()
	case commit:
		r.onCommit(m)
	case viewChangeDue:
		r.onViewChangeDue()
	case startViewChange:
		r.onStartViewChange(m)
	case doViewChange:
		r.onDoViewChange(from, m)
	case startView:
		r.onStartView(m)
	case getState:
		r.onGetState(from, m)
	case newState:
		r.onNewState(m)
	}
}

func (r *replica) primary() sim.NodeID { return sim.Server(r.view%replicas + 1) }
func (r *replica) normal() bool        { return r.lastNormal == r.view }
func (r *replica) leading() bool       { return r.normal() && r.primary() == r.env.ID() }

func (r *replica) session(client sim.NodeID) *session {
	if r.clients[client] == nil {
		r.clients[client] = &session{}
	}
	return r.clients[client]
}

func (r *replica) broadcast(m sim.Message) {
	for _, peer := range r.env.Servers() {
		if peer != r.env.ID() {
			r.env.Send(peer, m)
		}
	}
}
