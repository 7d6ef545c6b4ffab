package vr

import (
	"cmp"
	"slices"

	"distsim/sim"
	"distsim/testdata/protocols/kv"
)

func (r *replica) onViewChangeDue() {
	if !r.leading() {
		r.changeView(r.view + 1)
	}
}

func (r *replica) onStartViewChange(m startViewChange) {
	if m.View > r.view {
		r.changeView(m.View)
	}
	if m.View == r.view && !r.normal() { // the sender and this replica are a quorum
		r.env.Send(r.primary(), r.offer())
	}
}

func (r *replica) onDoViewChange(from sim.NodeID, m doViewChange) {
	if m.View > r.view {
		r.changeView(m.View)
	}
	if m.View < r.view || r.normal() || from == r.env.ID() {
		return
	}
	best := r.offer() // the sender and this replica are a quorum
	if r.newer(m, best) {
		best = m
	}
	r.install(0, best.Log)
	r.acked = [replicas + 1]int{}
	r.execute(m.Commit)
	r.broadcast(startView{View: r.view, Commit: r.committed, Log: r.log})
}

func (r *replica) onStartView(m startView) {
	if m.View < r.view || m.View == r.lastNormal && r.bug != StartViewRepeated {
		return
	}
	r.view = m.View
	r.install(0, m.Log)
	r.acknowledge(m.Commit)
}

func (r *replica) onGetState(from sim.NodeID, m getState) {
	if m.View == r.view && r.normal() && m.After <= len(r.log) {
		r.env.Send(from, newState{View: r.view, After: m.After, Commit: r.committed, Entries: r.log[m.After:]})
	}
}

func (r *replica) onNewState(m newState) {
	if m.View != r.view || m.After > len(r.log) {
		return
	}
	if !r.normal() {
		r.install(m.After, m.Entries)
	} else if known := len(r.log) - m.After; known < len(m.Entries) {
		r.extend(m.Entries[known:]...)
	}
	r.acknowledge(m.Commit)
}

// follow handles the view number in a message from a primary, and reports whether this replica is
// its backup. One that has missed the start of the view asks for the primary's log.
func (r *replica) follow(view int) bool {
	if view < r.view {
		return false
	}
	if view > r.view {
		r.view = view
		r.save(len(r.log))
		if r.bug == TruncateBeforeTransfer {
			r.install(r.committed, nil)
		}
	}
	r.env.Arm(viewChangeDue{}, Timeout)
	if !r.normal() {
		r.env.Send(r.primary(), getState{View: r.view, After: r.committed})
	}
	return r.normal()
}

// catchUp asks for the entries that are missing before a position.
func (r *replica) catchUp(op int) {
	if op > len(r.log) {
		r.env.Send(r.primary(), getState{View: r.view, After: len(r.log)})
	}
}

// changeView promises to accept nothing more in earlier views.
func (r *replica) changeView(view int) {
	r.view = view
	if r.bug != ViewNotSaved {
		r.save(len(r.log))
	}
	r.broadcast(startViewChange{View: view})
	r.env.Arm(viewChangeDue{}, Timeout)
}

func (r *replica) offer() doViewChange {
	return doViewChange{View: r.view, LastNormal: r.lastNormal, Commit: r.committed, Log: r.log}
}

// newer reports whether the log of a must be preferred to that of b.
func (r *replica) newer(a, b doViewChange) bool {
	if r.bug == LongestLogWins {
		return len(a.Log) > len(b.Log)
	}
	return cmp.Or(cmp.Compare(a.LastNormal, b.LastNormal), cmp.Compare(len(a.Log), len(b.Log))) > 0
}

// install replaces the log after a position with that of the current view, and resumes normal operation.
func (r *replica) install(kept int, entries []kv.Request) {
	for len(entries) > 0 && kept < len(r.log) && r.log[kept] == entries[0] { // these need not be written again
		kept, entries = kept+1, entries[1:]
	}
	r.log, r.lastNormal = slices.Concat(r.log[:kept], entries), r.view
	r.save(kept)
	r.rebuildClientTable()
	r.env.Arm(viewChangeDue{}, Timeout)
}
