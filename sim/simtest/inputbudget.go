package simtest

import (
	"time"

	"distsim/internal/run"
	"distsim/internal/shrink/reruns"
)

// A failure of CheckWith with guests has one budget for shrinking. Its faults get a quarter, rapid gets a quarter for
// smaller inputs, and the report gets the rest. A search for a short run adds half to a part.
const inputShare = 4

// An inputBudget is rapid's part of that. A nil one has no limit, besides rapid's own of time.
type inputBudget struct {
	part    time.Duration // a quarter
	left    uint64        // in records
	dearest uint64        // the most that one run counts for
}

// limitInput follows the first failure.
func (h *search) limitInput(failed *run.Result) {
	if failed.Cost().Costly && h.draw != nil && h.cfg.input != nil && h.cfg.input.param == inputParam {
		whole := guestLimit(h.order.shrink)
		h.inputBudget = &inputBudget{part: whole / inputShare, left: work(whole) / inputShare, dearest: reruns.Dearest(work(whole))}
	}
}

func (b *inputBudget) isSpent() bool { return b != nil && b.left == 0 }

// spend counts a run of a smaller input.
func (b *inputBudget) spend(r *run.Result) {
	if b != nil {
		b.left -= min(r.Work(), b.dearest, b.left)
	}
}

// forFaults is the budget for those of a failure. One after the first takes all that rapid has left.
func (b *inputBudget) forFaults(isFirst bool) time.Duration {
	if isFirst {
		return b.part
	}
	left := time.Duration(b.left) * (time.Second / recordsPerSecond)
	b.left = 0
	return left
}

// forReport is the rest of a whole budget.
func (b *inputBudget) forReport(whole time.Duration) time.Duration {
	if b == nil {
		return whole
	}
	return whole - 2*b.part
}
