package simtest

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/faults/shrink"
)

// shrinkProgress speaks for a search that takes long.
type shrinkProgress struct {
	test        string
	faults      int // that are left
	now         func() time.Time
	began, told time.Time
}

func newShrinkProgress(test string, faults int, now func() time.Time) *shrinkProgress {
	began := now()
	return &shrinkProgress{test: test, faults: faults, now: now, began: began, told: began}
}

func (p *shrinkProgress) better(plan faults.Plan, seen shrink.Seen, _ int) {
	p.faults = (&shrink.Found{Plan: plan, Seen: seen}).Size().Faults
}

// line is for a search that has said nothing for a minute, or "".
func (p *shrinkProgress) line() string {
	now := p.now()
	if now.Sub(p.told) < time.Minute {
		return ""
	}
	p.told = now
	return fmt.Sprintf("simtest: %s: shrinking, with %s left so far (%v)\n", p.test, count(p.faults, "fault"), now.Sub(p.began).Round(time.Second))
}
