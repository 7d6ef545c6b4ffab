// Package reorder finds a run of few steps with the same failure as a long one, and writes it as an ordinary plan.
//
// It has package reenact record the failing run as a schedule, and play changed schedules. What has really run becomes
// the next schedule.
//
// If all obligations of a run are met, a removed message soon makes some timer fire, and a search gets stuck. So the search
// first ignores them, and counts each that it misses as a debt. It then raises the price of debts until none is left.
// Many go away if the steps get other times.
//
// Only a plan that fails under the ordinary scheduler, within the fault model, is a result. So a mistake of the player
// can make a result longer, but not wrong.
//
// Contents: search.go the rounds · simplify.go the first cuts · anneal.go which changes are kept · moves.go the changes ·
// retime.go other times · confirm.go from a schedule to a result · polish.go the last stages.
package reorder
