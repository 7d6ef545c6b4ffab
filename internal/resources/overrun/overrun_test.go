package overrun

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/evidence"
)

// A machine is a clock and a heap that a test moves.
type machine struct {
	now  time.Time
	heap uint64
}

func (m *machine) guard(a evidence.Allowance) *Guard {
	return resume(a, func() time.Time { return m.now }, func() uint64 { return m.heap })
}

func TestRecordsEarnTheirTime(t *testing.T) {
	var m machine
	g := m.guard(evidence.Allowance{Time: time.Second, Heap: 100})
	g.Count(1_000_000)
	if m.now = m.now.Add(time.Second + 1_000_000*perRecord()); g.Ends() {
		t.Fatalf("it ends within its allowance: %s", g.Reason())
	}
	if m.now = m.now.Add(1); !g.Ends() || !strings.Contains(g.Reason(), "CPU time") {
		t.Fatalf("it goes on, or has the reason %q", g.Reason())
	}
	if g.Count(1_000_000); !g.Ends() {
		t.Error("it has resumed")
	}
}

func TestOnlyTheGrowthOfTheHeapCounts(t *testing.T) {
	m := machine{heap: 1000}
	g := m.guard(evidence.Allowance{Time: time.Second, Heap: 100})
	m.heap += 60
	part := m.guard(g.Left())
	if m.heap += 40; g.Ends() || part.Ends() {
		t.Fatal("it ends within its allowance")
	}
	if m.heap++; !part.Ends() {
		t.Fatal("a part of the search may take more than the whole")
	}
	m.heap = 0
	if g.End(part.Reason()); !g.Ends() || !strings.Contains(g.Reason(), " MB") {
		t.Errorf("the whole goes on, or has the reason %q", g.Reason())
	}
}

func TestRealTimeCountsOnlyForRemoteRuns(t *testing.T) {
	for remote, want := range map[bool]time.Duration{false: time.Second, true: 25 * time.Second} {
		var now time.Time
		var cpu time.Duration
		clock := busyClock(remote, func() time.Time { return now }, func() time.Duration { return cpu })
		now, cpu = now.Add(100*time.Second), time.Second
		if got := clock().Sub(time.Time{}); got != want {
			t.Errorf("remote %t: 1 CPU-second in 100 seconds counts as %v, want %v", remote, got, want)
		}
	}
}

func TestWithoutAnAllowanceNothingEnds(t *testing.T) {
	g := Resume(evidence.Allowance{})
	if g.Count(1); g.Ends() || g.Reason() != "" {
		t.Error("it ends")
	}
}
