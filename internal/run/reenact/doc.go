// Package reenact runs a schedule in place of the scheduler. A schedule is a list of steps, each with its own draws and
// with the step that sent its message. The player skips the steps that cannot happen.
//
// A [Walker] plays random schedules, to find failures. A [Judge] records a failing run, and plays the changed schedules
// that package reorder proposes.
//
// Some events cannot be left out: a timer fires unless its node is paused, and a fault must end in time. These are the
// obligations of a run, and each that a schedule misses is a debt. A schedule without debts compiles to a plan of
// overrides, pauses, crashes and quotas.
//
// The fault model bounds what may happen, but not how likely it is. So a schedule cannot pick a random value (draws.go),
// and a run with a streak of like outcomes does not count (luck.go).
package reenact
