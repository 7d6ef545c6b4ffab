package run

import (
	"slices"

	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/sites"
)

// This file plays cells of the fault matrix in one attempt, as its episodes. Trial.runBatch chooses them.

// cellState is how far an attempt has got with its cells.
type cellState struct {
	todo        []matrix.Cell
	played      []playedCell // one for each episode
	stopped     bool         // a limit has ended the attempt before its last cell
	suspect     bool         // it has failed without the extra time for late work
	passedQuick bool         // it has ended as request.onlyQuick says
	inQuick     bool         // it has failed before the checks that need idle time

	seen   map[sites.Use]bool // the requests so far, without their times and contexts
	joined []sites.Use        // the requests that have joined the matrix in this seed
}

// A playedCell has been an episode.
type playedCell struct {
	matrix.Cell
	prelude bool // it only leads to the request of the next cell
	ended   bool
	recovery.Episode
}

// struck reports whether its fault has had an effect. For a server, the delay or freeze that keeps a request under way does not count.
func (p playedCell) struck() bool {
	return slices.ContainsFunc(p.Kinds, func(kind string) bool { return p.Site != nil || kind != "hold_connection" && kind != "freeze" })
}

// mostJoined bounds the requests that join in one seed, as a service may have names that never repeat.
const mostJoined = 4

// beginCells follows the building of the world.
func (t *attempt) beginCells() {
	if t.cells == nil {
		return
	}
	t.batch = cellState{todo: slices.Clone(t.cells), seen: map[sites.Use]bool{}, joined: slices.Clone(t.joinedBefore)}
	sites.Of(t.world).Listen(t.noteRequest)
}

// noteRequest gives cells to a request of a server that first appears after a fault.
func (t *attempt) noteRequest(s sites.Sent) {
	b := &t.batch
	key := sites.Use{From: s.From, To: s.To, Type: s.Type, Name: s.Name}
	if b.seen[key] || !s.From.IsServer() {
		return
	}
	cause, healed := t.latestCause()
	if cause != nil && !healed { // a fault can meet it only if it comes again after the healing
		return
	}
	b.seen[key] = true
	if !t.joins || len(b.joined) >= mostJoined || slices.Contains(b.joined, key) {
		return
	}
	if cause != nil && t.mayLead(cause) && t.system.Matrix.IsNew(s.Use) {
		b.joined = append(b.joined, key)
		b.todo = append(b.todo, t.system.Matrix.Join(s.Use, cause.Cell)...)
	}
}

// mayLead reports whether requests can join after a cell. Each of their cells repeats its fault, so that must be affordable.
func (t *attempt) mayLead(p *playedCell) bool {
	affordable := p.Site != nil || t.checks.Baseline.IsCheap()
	return affordable && p.After == nil && !p.prelude
}

// latestCause is the latest cell that has struck, or nil.
func (t *attempt) latestCause() (cause *playedCell, healed bool) {
	played := t.batch.played
	for i := len(played) - 1; i >= 0; i-- {
		switch p := &played[i]; {
		case p.struck():
			return p, true
		case p.ended:
		case p.Site == nil || t.installed.Internals().Progress().Struck:
			return p, p.Site != nil && !t.installed.Internals().Progress().InForce
		}
	}
	return nil, false
}

// planCell hands the next cell to the planner, if there is one. afterChecks says that the checks have followed the latest episode.
// Otherwise it plans only a cell that needs no checks before it, and reports whether it has.
func (t *attempt) planCell(afterChecks bool) (planned bool) {
	b := &t.batch
	for len(b.todo) > 0 {
		next, n := playedCell{Cell: b.todo[0]}, len(b.played)
		afterPrelude := n > 0 && b.played[n-1].prelude
		if next.After != nil && !afterPrelude {
			next = playedCell{Cell: *next.After, prelude: true}
		}
		if !afterChecks && !afterPrelude && (next.Site == nil || next.prelude || t.needsChecks()) {
			return false
		}
		b.stopped = b.stopped || n > 0 && !afterPrelude && t.opt.Cells.Stops(t.guestWork())
		if b.stopped {
			return false
		}
		if !next.prelude {
			b.todo = b.todo[1:]
		}
		b.played = append(b.played, next)
		if t.installed.Internals().PlanCell(&next.Cell, !afterChecks) {
			return true
		}
		t.notePlayed(recovery.Episode{})
	}
	return false
}

// needsChecks reports whether they follow the latest cell: it is of a server, they are cheap, or the probe has failed without a new fault.
func (t *attempt) needsChecks() bool {
	latest := t.batch.played[len(t.batch.played)-1]
	return latest.Site == nil || t.checks.Baseline.IsCheap() || !latest.struck() && t.checks.ProbeFails()
}

// notePlayed follows an episode.
func (t *attempt) notePlayed(e recovery.Episode) {
	if n := len(t.batch.played); n > 0 {
		t.batch.played[n-1].Episode, t.batch.played[n-1].ended = e, true
	}
}

// isHasty reports whether a failure ends the attempt at once, since runs with fewer cells are going to confirm it.
// A failure of the checks with idle time never does: it is often only late, and each such run is expensive.
func (t *attempt) isHasty() bool { return t.hasty && t.batch.inQuick && len(t.batch.repeatable()) > 1 }

// own lists the cells that have been played for their own sake, and whose faults have struck or have not.
func (b *cellState) own(struck bool) []playedCell {
	return slices.DeleteFunc(slices.Clone(b.played), func(p playedCell) bool { return p.prelude || p.struck() != struck })
}
