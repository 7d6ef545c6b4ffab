package simtest

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/shrink"
)

// shrinkProgress speaks for a search that takes long.
type shrinkProgress struct {
	test        string
	faults      int  // that are left
	ordering    bool // the plan so far has overrides, and only its steps could tell which of those are faults
	now         func() time.Time
	began, told time.Time
}

func newShrinkProgress(test string, faults int, now func() time.Time) *shrinkProgress {
	began := now()
	return &shrinkProgress{test: test, faults: faults, now: now, began: began, told: began}
}

func (p *shrinkProgress) better(plan faults.Plan, _ shrink.Seen, _ int) {
	p.faults, p.ordering = len(plan.Faults), len(plan.Overrides) > 0
}

// line is for a search that has said nothing for a minute, or "".
func (p *shrinkProgress) line() string {
	now := p.now()
	if now.Sub(p.told) < time.Minute {
		return ""
	}
	p.told = now
	what := "shrinking, with " + count(p.faults, "fault") + " left so far"
	if p.ordering {
		what = "shrinking the order of events"
	}
	return fmt.Sprintf("simtest: %s: %s (%v)\n", p.test, what, now.Sub(p.began).Round(time.Second))
}
