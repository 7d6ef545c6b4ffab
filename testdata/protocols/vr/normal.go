package vr

import (
	"maps"
	"slices"

	"distsim/sim"
	"distsim/testdata/protocols/kv"
)

func (r *replica) onRequest(m kv.Request) {
	s := r.session(m.Client)
	switch {
	case !r.leading():
		r.env.Reply(r.env.ReplyTo(), kv.Reply{Refused: true})
	case m.N > s.logged:
		s.waiting = r.env.ReplyTo()
		r.extend(m)
		r.broadcast(prepare{View: r.view, Op: len(r.log), Commit: r.committed, Request: m})
	case m.N == s.executed:
		r.env.Reply(r.env.ReplyTo(), kv.Reply{Result: s.result})
	case m.N == s.logged:
		s.waiting = r.env.ReplyTo()
	}
}

func (r *replica) onPrepare(m prepare) {
	if !r.follow(m.View) {
		return
	}
	if m.Op == len(r.log)+1 {
		r.extend(m.Request)
	}
	r.catchUp(m.Op)
	r.acknowledge(m.Commit)
}

func (r *replica) onPrepareOK(from sim.NodeID, m prepareOK) {
	if m.View != r.view || !r.leading() {
		return
	}
	r.acked[from.Ordinal()] = max(r.acked[from.Ordinal()], m.Op)
	r.acked[r.env.ID().Ordinal()] = len(r.log)
	sorted := r.acked
	slices.Sort(sorted[:])
	r.execute(sorted[len(sorted)-quorum])
}

func (r *replica) onHeartbeatDue() {
	r.env.Arm(heartbeatDue{}, heartbeat)
	if r.leading() {
		r.broadcast(commit{View: r.view, Op: len(r.log), Commit: r.committed})
	}
}

func (r *replica) onCommit(m commit) {
	if !r.follow(m.View) {
		return
	}
	r.catchUp(m.Op)
	if m.Op > m.Commit { // an acknowledgement may have been lost
		r.acknowledge(m.Commit)
	} else {
		r.execute(m.Commit)
	}
}

// extend appends requests to the log.
func (r *replica) extend(requests ...kv.Request) {
	kept := len(r.log)
	r.log = append(r.log, requests...)
	for _, request := range requests {
		r.session(request.Client).logged = request.N
	}
	r.save(kept)
}

// acknowledge tells the primary how long the log is, and executes what is committed.
func (r *replica) acknowledge(committed int) {
	r.env.Send(r.primary(), prepareOK{View: r.view, Op: len(r.log)})
	r.execute(committed)
}

// execute applies the log up to a committed position, or to its end.
func (r *replica) execute(committed int) {
	for ; r.committed < min(committed, len(r.log)); r.committed++ {
		request := r.log[r.committed]
		s := r.session(request.Client)
		s.executed, s.result = request.N, r.data.Apply(request.Op)
		if r.leading() && s.executed == s.logged {
			r.env.Reply(s.waiting, kv.Reply{Result: s.result})
		}
	}
}

// rebuildClientTable makes the client table match a log that was loaded or replaced.
func (r *replica) rebuildClientTable() {
	for _, client := range slices.Sorted(maps.Keys(r.clients)) {
		s := r.clients[client]
		s.logged, s.waiting = 0, sim.ReplyTo{}
	}
	for _, request := range r.log {
		r.session(request.Client).logged = request.N
	}
}
