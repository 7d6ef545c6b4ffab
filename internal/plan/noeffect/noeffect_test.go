package noeffect

import (
	"slices"
	"testing"
)

func TestNoEffectGroupsKindsByReason(t *testing.T) {
	got := Lines("idle: ", []Kind{
		{Kind: "partition", Planned: 2, Injected: 2},
		{Kind: "clock_step", Planned: 1, Injected: 1},
		{Kind: "wipe"},
		{Kind: "clock_offset", Planned: 3, Injected: 2, Count: 2},
		{Kind: "crash", Planned: 1},
	}, true)
	want := []string{
		"idle: partition (no message was affected, but other kinds of fault partitioned the network)",
		"idle: clock_step, 2 clock_offset (no node read the wrong wall clock)",
		"idle: wipe (never generated)",
		"idle: crash (skipped)",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q, want\n%q", got, want)
	}
}
