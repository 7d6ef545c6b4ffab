package run

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/matrix"
)

// A seed of the fault matrix has a batch of cells. One run plays them all, with checks only at its end, since lasting damage
// still shows then. If that run fails, runs with fewer cells look for the one fault that suffices. So the seed's result
// is that of a run whose plan has only this fault.

// A batchRun is the runs of one such seed.
type batchRun struct {
	*Trial
	report *matrix.Report

	passed    []*Trial
	failures  []*Trial       // that are confirmed, each with another cause
	undecided []*Trial       // whose checks were inconclusive
	causes    []matrix.Cause // of the failures
	owed      bool           // the latest batch has failed with a cause that no run has confirmed yet, so no limit may end it
	repeats   int            // how often one of those causes has shown again
	work      uint64         // of the guests of all runs
	stopped   bool           // a limit has ended the batch early

	failsAnyway bool // a run has failed although none of its cells had struck

	broken *Trial // a run that has hung, or has ended without its checks; it ends the batch
	exited bool
	err    error
}

// runBatch is run for a seed that has cells.
func (t *Trial) runBatch(cells []matrix.Cell) (exited bool, err error) {
	b := &batchRun{Trial: t, report: t.system.Matrix.Report()}
	cells, moves := splitMoves(cells)
	for todo, reason := cells, firstAttempt; len(todo) > 0; reason = "for the cells that a run has left" {
		todo = b.play(todo, reason)
		if b.isOver() {
			break
		}
		b.stopped = b.stopped || len(todo) > 0 && t.opt.Cells.Stops(b.work)
		if b.stopped && !b.owed {
			break
		}
	}
	b.playMoves(moves)
	if b.exited || b.err != nil {
		t.last = b.broken.last
		return b.exited, b.err
	}
	counted := slices.Concat(b.failures, b.undecided, b.passed)
	if b.broken != nil { // a hang is a failure too
		counted = slices.Insert(counted, len(b.failures), b.broken)
	}
	shown := counted[0]
	t.last, t.others = shown.last, counted[1:]
	if t.opt.Observer != nil || t.opt.Break != nil { // an observer must see only one run
		t.request.cells, t.joins = append([]matrix.Cell{}, shown.last.batch.repeatable()...), false
		exited, err = t.run("for the observer")
	}
	if t.last != nil {
		t.last.guard.Account().Work = b.work
		t.matrix, t.stopped = b.report, b.stopped
	}
	return exited, err
}

// isOver reports whether a failure keeps the other cells from running.
func (b *batchRun) isOver() bool {
	return b.broken != nil || len(b.failures) > 0 && !b.opt.Cells.GoesOn
}

// addMatrix completes the result of a seed whose test has one.
func (t *Trial) addMatrix(r *Result) {
	m := t.system.Matrix
	if m == nil || t.plan.Faults != nil {
		return
	}
	r.Coverage.Matrix = t.matrix
	if t.matrix == nil {
		r.Coverage.Matrix = m.Report()
	}
	if t.stopped || t.last.batch.stopped {
		r.Coverage.Partial = []uint64{t.plan.Seed}
	}
	r.Coverage.addDamage(t.damage...)
	for _, other := range t.others {
		more := other.last.sumUp()
		r.Coverage.addWithinSeed(more.Coverage)
		if more.Verdict().Broken() {
			more.Coverage.Damage = nil // the first run has them now
			r.Further = append(r.Further, more)
		}
	}
}

// repeatable lists the cells with which another attempt is the same run.
func (b *cellState) repeatable() (cells []matrix.Cell) {
	for _, p := range b.played {
		if !p.prelude {
			cells = append(cells, p.Cell)
		}
	}
	return cells
}

// try makes one run with some cells. It returns nil if that gives no verdict.
func (b *batchRun) try(cells []matrix.Cell, reason string, amend func(*request)) *Trial {
	other := &Trial{request: b.request}
	other.cells, other.opt.Cells = cells, b.opt.Cells.After(b.work)
	other.opt.World, other.opt.Observer, other.opt.Break, other.opt.Repeats = nil, nil, nil, nil
	amend(&other.request)
	b.exited, b.err = other.run(reason)
	b.attempts.Add(other.attempts...)
	if b.exited || b.err != nil || other.last.cut != nil || other.last.guard.limited {
		b.broken = other
		return nil
	}
	b.work += other.last.guard.Account().Work
	return other
}

// play runs some cells together, and returns those that need another run.
func (b *batchRun) play(cells []matrix.Cell, reason string) (left []matrix.Cell) {
	dense := b.try(cells, reason, func(r *request) {
		r.hasty, r.joins = true, true
		if b.owed {
			r.opt.Cells.Stop = nil
		}
	})
	b.owed = false
	if dense == nil {
		return nil
	}
	state := &dense.last.batch
	b.joinedBefore = state.joined
	for _, c := range slices.Concat(state.repeatable(), state.todo) {
		b.enter(c, matrix.Left, "")
	}
	b.stopped = b.stopped || state.stopped
	if !dense.fails() {
		return append(b.pass(dense), state.todo...)
	}
	failed := dense.Result()
	causes := b.system.NameCauses(failed)
	if len(state.own(true)) > 0 && b.hasConfirmed(causes) {
		return b.skipNeighbours(state, failed.Findings, causes[0])
	}
	confirmed := b.confirm(dense)
	switch {
	case confirmed == nil:
		if !state.suspect { // the failure stands, with all its faults
			b.fail(dense)
		}
		return nil
	case !confirmed.fails(): // the service was only late
		return append(b.pass(confirmed), state.todo...)
	}
	b.fail(confirmed)
	culprits := confirmed.last.batch.own(true)
	if len(culprits) == 0 { // no cell is to blame, so the others would fail too
		b.failsAnyway = true
		return nil
	}
	b.owed = !b.hasConfirmed(causes) && (b.stopped || b.opt.Cells.Stops(b.work))
	if b.owed {
		b.stopped = true
		return slices.DeleteFunc(state.without(culprits), func(c matrix.Cell) bool { return !isAmong(c, state.own(true)) })
	}
	return state.without(culprits)
}

// hasConfirmed reports whether the failures so far have all of some causes.
func (b *batchRun) hasConfirmed(causes []matrix.Cause) bool {
	return len(causes) > 0 && !slices.ContainsFunc(causes, func(c matrix.Cause) bool { return !slices.Contains(b.causes, c) })
}

func isAmong(c matrix.Cell, some []playedCell) bool {
	return slices.ContainsFunc(some, func(p playedCell) bool { return p.Row == c.Row && p.Column == c.Column })
}

// without lists the cells of a failed run that are still open, apart from some. Those that have struck come last.
func (b *cellState) without(settled []playedCell) []matrix.Cell {
	return slices.DeleteFunc(slices.Concat(b.unreached(), cellsOf(b.own(true))), func(c matrix.Cell) bool { return isAmong(c, settled) })
}

// unreached lists the cells whose faults have not struck.
func (b *cellState) unreached() []matrix.Cell { return slices.Concat(cellsOf(b.own(false)), b.todo) }

// pass enters the cells of a run that has passed. It returns those that an earlier fault may have kept from striking.
func (b *batchRun) pass(t *Trial) (missed []matrix.Cell) {
	b.passed = append(b.passed, t)
	if t.last.checks.Worn {
		return nil
	}
	disturbed := false
	for _, p := range t.last.batch.played {
		switch {
		case p.prelude:
		case p.struck():
			b.enter(p.Cell, matrix.Passed, "")
		case disturbed && p.After == nil:
			missed = append(missed, p.Cell)
		default:
			b.enter(p.Cell, matrix.Missed, "")
		}
		disturbed = disturbed || p.struck()
	}
	return missed
}

// fail enters a failure that has had all the time for late work. The cells of a run that is only inconclusive stay open.
func (b *batchRun) fail(t *Trial) {
	r := t.Result()
	causes := b.system.NameCauses(r)
	if !r.Verdict().Broken() || len(causes) == 0 {
		b.undecided = append(b.undecided, t)
		return
	}
	for _, p := range t.last.batch.own(true) {
		b.enter(p.Cell, matrix.Failed, causes[0])
	}
	if !b.hasConfirmed(causes) {
		b.failures, b.causes = append(b.failures, t), append(b.causes, causes...)
	}
}

// skipNeighbours follows a failure whose cause is confirmed already. One defect fails many cells in a row, so each further
// such failure skips twice as many.
func (b *batchRun) skipNeighbours(state *cellState, findings []Finding, cause matrix.Cause) (left []matrix.Cell) {
	const mostDoublings = 8 // no batch has so many cells
	settled := state.suspects(findings)[:1]
	b.enter(settled[0].Cell, matrix.Suspect, cause)
	next := state.unreached()
	for _, c := range next[:min(1<<b.repeats-1, len(next))] {
		b.enter(c, matrix.Skipped, "")
		settled = append(settled, playedCell{Cell: c})
	}
	b.repeats = min(b.repeats+1, mostDoublings)
	return state.without(settled)
}

// suspects orders the cells of a failed run that have struck: first those in the time that the finding blames, and the latest first.
func (b *cellState) suspects(findings []Finding) []playedCell {
	suspects := b.own(true)
	slices.Reverse(suspects)
	if len(findings) == 0 || findings[0].Evidence.SuspectTo == 0 {
		return suspects
	}
	blamed := findings[0].Evidence
	distance := func(p playedCell) int {
		if time.Duration(p.From) > blamed.SuspectTo || time.Duration(p.From) < blamed.SuspectFrom {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(suspects, func(x, y playedCell) int { return cmp.Compare(distance(x), distance(y)) })
	return suspects
}

// confirm returns a run that has had all the time for late work. That is one with a single cell if any of the likeliest
// fails, or else one with as few as halving finds within the limit. It is nil if a run gives no verdict.
func (b *batchRun) confirm(dense *Trial) *Trial {
	const triedAlone = 3
	state := &dense.last.batch
	suspects := state.suspects(dense.Result().Findings)
	if len(state.repeatable()) <= 1 {
		return dense
	}
	branch := func(cells []matrix.Cell, reason string) (failed *Trial) {
		t := b.try(cells, reason, func(r *request) { r.onlyQuick, r.opt.Cells = state.inQuick, matrix.Control{} })
		if t != nil && t.fails() {
			return t
		}
		return nil
	}
	for _, p := range suspects[:min(len(suspects), triedAlone)] {
		if failed := branch([]matrix.Cell{p.Cell}, "with one cell of a batch that has failed"); failed != nil || b.broken != nil {
			return failed
		}
	}
	var smallest *Trial
	for cells := cellsOf(state.own(true)); len(suspects) > triedAlone && len(cells) > 1; cells = cellsOf(smallest.last.batch.own(true)) {
		b.stopped = b.stopped || b.opt.Cells.Stops(b.work)
		if b.stopped {
			break
		}
		const reason = "with half of the cells of a batch that has failed"
		failed := branch(cells[len(cells)/2:], reason)
		if failed == nil && b.broken == nil {
			failed = branch(cells[:len(cells)/2], reason)
		}
		if failed == nil {
			break
		}
		smallest = failed
	}
	switch {
	case smallest != nil || b.broken != nil:
		return smallest
	case !state.suspect:
		return dense
	}
	return b.try(state.repeatable(), "with the extra time for late work", func(r *request) { r.opt.Cells = matrix.Control{} })
}

func cellsOf(played []playedCell) (cells []matrix.Cell) {
	for _, p := range played {
		cells = append(cells, p.Cell)
	}
	return cells
}

func (b *batchRun) enter(c matrix.Cell, result matrix.Result, cause matrix.Cause) {
	e := c.Entry(b.plan.Seed, result)
	e.Cause = string(cause)
	b.report.Enter(e)
}

// fails reports whether the attempt that counts has a finding.
func (t *Trial) fails() bool {
	return !t.last.batch.passedQuick && (t.last.fails() || len(t.last.result.Findings) > 0)
}
