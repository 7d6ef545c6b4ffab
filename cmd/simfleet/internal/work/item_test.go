package work

import (
	"strings"
	"testing"

	"distsim/cmd/simfleet/internal/broker"
)

func TestBadItemsAreDropped(t *testing.T) {
	w, _, watcher := harness(t, func(uint64) { t.Error("a seed ran") })
	queue := must(w.Broker.Queue(t.Context(), "b", 0))
	withID := func(id string) item {
		it := item{*watcher.Hunt, 1, 1}
		it.Hunt.ID = id
		return it
	}
	for _, bad := range []any{"text", withID(""), withID("a b"), withID("a.>"), withID("a\n"), withID(strings.Repeat("a", 5000)),
		item{*watcher.Hunt, 2, 1}, item{*watcher.Hunt, 0, mostSeeds}} {
		var note string
		w.Note = func(text string) { note = text }
		must(0, queue.Offer(t.Context(), bad))
		lease := &terminated{Lease: must(queue.Take(t.Context()))}
		if w.handle(t.Context(), lease); !lease.ended || !strings.HasPrefix(note, "dropped") || len(note) > 200 {
			t.Errorf("%.100v: terminated: %v, note %q", bad, lease.ended, note)
		}
	}
	if _, err := parseItem(make([]byte, maxItem+1)); err == nil || !strings.Contains(err.Error(), "limit of 1 MiB") {
		t.Errorf("a large item: got %v", err)
	}
}

// terminated records whether a lease was ended for good.
type terminated struct {
	broker.Lease
	ended bool
}

func (l *terminated) Term() error {
	l.ended = true
	return l.Lease.Term()
}
