package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/describe/nodenames"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/semantics"
	"distsim/sim"
)

// This file plays the cells that move a server to a new address. The test has not asked for that fault, and many services
// are designed for fixed addresses. So these cells have runs of their own, whose failures are doubts.

func splitMoves(cells []matrix.Cell) (others, moves []matrix.Cell) {
	for _, c := range cells {
		if c.Moves() {
			moves = append(moves, c)
		} else {
			others = append(others, c)
		}
	}
	return others, moves
}

// playMoves runs some cells together, and each alone if that fails.
func (b *batchRun) playMoves(cells []matrix.Cell) {
	if len(cells) == 0 || b.isOver() || b.failsAnyway || !b.rules.Has(semantics.MovesWithoutImages) {
		return
	}
	b.stopped = b.stopped || b.opt.Cells.Stops(b.work)
	if b.stopped {
		return
	}
	moved := b.tryMoves(cells)
	switch {
	case moved != nil && !moved.fails():
		state := &moved.last.batch
		b.stopped = state.stopped
		b.playMoves(b.pass(moved))
		if len(state.todo) < len(cells) {
			b.playMoves(state.todo)
		}
	case len(cells) > 1:
		for alone := range slices.Chunk(cells, 1) {
			b.playMoves(alone)
		}
	case moved != nil:
		b.judgeMove(cells[0], moved)
	}
}

// tryMoves is try with a fault model that allows them. A hang counts like any other failure after a move.
// A run that a limit has ended leaves its cells open.
func (b *batchRun) tryMoves(cells []matrix.Cell) *Trial {
	system := *b.system
	system.Model.Kinds = append(slices.Clip(system.Model.Kinds), faults.Recreate{}.Kind())
	moved := b.try(cells, "with servers that move to new addresses", func(r *request) { r.system, r.hasty = &system, true })
	if b.broken == nil || b.exited || b.err != nil {
		return moved
	}
	if b.broken.last.cut != nil {
		moved = b.broken
	}
	b.broken = nil
	return moved
}

// judgeMove follows a run that has failed with one cell. If a restart at the same address fails too, that is a failure
// within the test's own fault model.
func (b *batchRun) judgeMove(c matrix.Cell, moved *Trial) {
	r := moved.Result()
	if !r.Verdict().Broken() || len(moved.last.batch.own(true)) == 0 {
		return
	}
	stayed := b.try([]matrix.Cell{c}, "with a restart at the same address", func(*request) {})
	switch {
	case stayed == nil:
	case stayed.fails():
		b.fail(stayed)
	default:
		cause := recovery.NewAddress + ": " + c.Row
		b.enter(c, matrix.Warned, "")
		b.damage = append(b.damage, Damage{Cause: cause, Runs: 1, Seed: b.plan.Seed, Text: moved.describeMove(c.Servers[0], r), Plan: &r.Plan})
	}
}

func (t *Trial) describeMove(server sim.NodeID, r *Result) string {
	text := fmt.Sprintf("if %v restarts at a new address, as in a deployment, ", server)
	callers := t.World().Internals().Guest(uint32(server)).StaleCallers
	if len(callers) > 0 {
		text += fmt.Sprintf("%v still calls the old one, and ", sim.NodeID(callers[0]))
	}
	f := r.Findings[0]
	detail, _, _ := strings.Cut(f.Detail, "\n")
	text += cmp.Or(f.Headline, f.Evidence.Fact, detail, "the run violates "+f.Property)
	if hanglimit.Reached(f.Property, f.Detail) {
		text += "; " + hanglimit.Remedy
	}
	return nodenames.Of(r.Trace).In(text) + advice.FailOnMoves.After("; ", t.settings.Audience)
}
