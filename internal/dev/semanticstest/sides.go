// Package semanticstest checks both sides of a rule, or that there is none.
package semanticstest

import (
	"slices"
	"testing"

	"distsim/internal/semantics"
)

// Sides checks what observe returns for the last version without a rule, for the first with it, and for the current one.
func Sides[T comparable](t testing.TB, rule semantics.Rule, before, since T, observe func(version int) T) {
	t.Helper()
	if before == since {
		t.Fatalf("both sides of the rule are %v, so the test does not show it", before)
	}
	want := before
	for _, version := range slices.Compact([]int{rule.Before(), rule.Since(), semantics.Current}) {
		if got := observe(version); got != want {
			t.Errorf("semantics %d: got %#v, want %#v", version, got, want)
		}
		want = since
	}
}

// Always checks that observe returns the same for the first version and for the current one.
func Always[T comparable](t testing.TB, want T, observe func(version int) T) {
	t.Helper()
	for _, version := range []int{semantics.First, semantics.Current} {
		if got := observe(version); got != want {
			t.Errorf("semantics %d: got %#v, want %#v", version, got, want)
		}
	}
}
