// Package sample has a mutant with each outcome.
package sample

import "math"

var bug string

func clamp(x, most int) int {
	if x > most && bug != "no limit" {
		return most
	}
	if bug == "off by one" {
		x++
	}
	return x
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

var steps, renewals, calls int

func work() {
	calls++
	renewals++
	for range math.MaxInt {
		steps++
		break
	}
}

func unused() { calls-- }
