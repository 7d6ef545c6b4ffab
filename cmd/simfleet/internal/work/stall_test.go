package work

import (
	"context"
	"strings"
	"testing"
	"time"
)

// stalled is a watcher whose only range is leased, and has no result.
func stalled(t *testing.T) *Watcher {
	_, _, w := harness(t, nil)
	w.Hunt.To, w.Hunt.Watched, w.Lease = 1, time.Now(), time.Hour
	must(0, w.begin(t.Context()))
	must(0, w.supply.refill(t.Context()))
	must(w.supply.queue.Take(t.Context()))
	return w
}

func TestAStalledRangeIsOfferedAgain(t *testing.T) {
	s := &stalled(t).supply
	s.moved = time.Now().Add(-firstStall - time.Second)
	must(0, s.refill(t.Context()))
	if s.stall < 2*firstStall {
		t.Fatalf("the next offer comes after %v, want twice %v", s.stall, firstStall)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := s.queue.Take(ctx); err != nil {
		t.Errorf("the range was not offered again: %v", err)
	}
}

// A hunt whose time is up waits for its last range, and fails if that never ends.
func TestOvertime(t *testing.T) {
	w := stalled(t)
	w.Hunt.For, w.Hunt.Spent = time.Second, time.Minute
	if err := w.review(t.Context()); err != nil {
		t.Errorf("a minute late: %v", err)
	}
	w.Hunt.Spent, w.supply.moved = 2*time.Hour, time.Now().Add(-2*time.Hour)
	if err := w.review(t.Context()); err == nil || !strings.Contains(err.Error(), "seed 1 has had no result") {
		t.Errorf("two hours late: got %v", err)
	}
}
