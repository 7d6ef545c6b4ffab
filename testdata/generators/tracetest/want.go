package tracetest

import (
	"slices"
	"strings"
	"testing"
)

// Want checks that a text has each part, or lacks it if it begins with "!".
func Want(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if lacks, negated := strings.CutPrefix(part, "!"); strings.Contains(text, lacks) == negated {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
}

// Given names a premise of a rule. It returns true, except in the control for that premise.
type Given func(premise string) bool

// Rule checks that a text has a part, as [Want] does. For each premise that the text has asked for, it then runs a
// control in which only that one is false, and checks for the opposite.
func Rule(t *testing.T, part string, text func(Given) string) {
	t.Helper()
	var premises []string
	all := func(premise string) bool {
		if !slices.Contains(premises, premise) {
			premises = append(premises, premise)
		}
		return true
	}
	Want(t, text(all), part)
	opposite, negated := strings.CutPrefix(part, "!")
	if !negated {
		opposite = "!" + part
	}
	for _, without := range premises {
		t.Run("unless "+without, func(t *testing.T) {
			t.Helper()
			Want(t, text(func(premise string) bool { return premise != without }), opposite)
		})
	}
}

// Either is one of two values by a condition.
func Either[T any](condition bool, ifTrue, ifFalse T) T {
	if condition {
		return ifTrue
	}
	return ifFalse
}
