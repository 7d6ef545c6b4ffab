package simtest

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/shrink"
)

func TestLongSearchSpeaksOnceAMinute(t *testing.T) {
	var now time.Time
	p := newShrinkProgress("TestKV/seed-6", 30, func() time.Time { return now })
	p.better(faults.Plan{Faults: make([]faults.Entry, 7)}, shrink.Seen{}, 0)
	for _, want := range []string{"", "simtest: TestKV/seed-6: shrinking, with 7 faults left so far (1m20s)\n", ""} {
		now = now.Add(40 * time.Second)
		if got := p.line(); got != want {
			t.Errorf("at %v: got %q, want %q", now, got, want)
		}
	}
	p.better(faults.Plan{Overrides: make([]faults.Override, 300)}, shrink.Seen{}, 0)
	now = now.Add(time.Minute)
	if got, want := p.line(), "simtest: TestKV/seed-6: shrinking the order of events (3m0s)\n"; got != want {
		t.Errorf("with overrides: got %q, want %q", got, want)
	}
}
