package testrunner

import "time"

// Limits are those that simctl test adds to a hunt.
type Limits struct {
	// Enough is asked, by one worker at a time, whenever the totals cover more seeds. If it returns true,
	// the hunt begins no further one. It is not asked with a crew, and may be nil.
	Enough func(*Totals) bool

	// Seed is about how long one will take; 0: unknown.
	Seed time.Duration
}

// These reach fields that are no part of the API of package engine, which sets them.
var (
	// Mark makes an *engine.Scenario a test: its hunts have totals, and repeat their first seeds as package simtest does.
	Mark func(scenario any)

	// Marked reports whether Mark has done so.
	Marked func(scenario any) bool

	// LimitsOf returns those of an *engine.Hunt.
	LimitsOf func(hunt any) *Limits
)
