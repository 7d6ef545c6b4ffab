package work

import (
	"context"
	"time"

	"distsim/cmd/simfleet/internal/broker"
)

const (
	itemTime     = 4 * time.Second        // long beside its few messages, short to do again
	shortestItem = 100 * time.Millisecond // at the end of a hunt, so that all lanes finish together
	mostSeeds    = 100_000                // of an item, whose result has a hash for each
	trust        = 8                      // an item has at most so many times the seeds that were timed
	mostAhead    = 64                     // items for each lane, behind one that lacks its result
	firstStall   = 5 * time.Minute        // likewise, of a queue that other hunts keep busy; it doubles
	lostAfter    = 5 * time.Second        // of an empty queue while a result is lacking
)

// supply keeps an item queued for each lane. It offers no more, so that later items can be sized by
// what earlier ones took.
type supply struct {
	broker *broker.Broker
	queue  *broker.Queue
	hunt   *Hunt

	next    uint64        // the first seed that was not offered
	all     bool          // there is none
	open    int           // ranges before next that are not entered
	lanes   int           // of workers, at the last look
	busy    time.Time     // when the queue last had an item
	moved   time.Time     // when the last result was entered
	latest  time.Duration // what the range that was offered last will take
	stall   time.Duration // after which the ranges are offered again
	perSeed time.Duration // 0: not known yet
}

// finished takes note of the range that was just entered.
func (s *supply) finished(seeds int, took time.Duration) {
	each := max(1, took/time.Duration(seeds))
	if s.perSeed > 0 {
		each = (3*s.perSeed + each) / 4
	}
	s.perSeed, s.open = each, max(0, s.open-1)
	s.moved, s.stall = time.Now(), firstStall
}

func (s *supply) refill(ctx context.Context) error {
	load, err := s.queue.Load(ctx)
	if err != nil {
		return err
	}
	if s.lanes = load.Leased + load.Idle; load.Queued+load.Leased > 0 {
		s.busy = time.Now()
	}
	// A server that loses power forgets up to two minutes of writes (sync_interval), items and results too.
	stalled := s.lanes > 0 && time.Since(s.moved) > s.stall
	if stalled {
		s.stall = 2 * time.Since(s.moved)
	}
	if stalled || time.Since(s.busy) > lostAfter || s.open == 0 {
		s.next, s.all, s.open, s.busy = s.hunt.From+s.hunt.Ran, false, 0, time.Now()
	}
	wanted := s.lanes + load.Idle - load.Queued
	for ; !s.all && (s.open == 0 || wanted > 0 && s.open < mostAhead*s.lanes); wanted-- {
		if err := s.offer(ctx); err != nil {
			return err
		}
	}
	return nil
}

// pause is how long the queue can be left alone: a fraction of an item. Each look takes a processor from
// an embedded worker.
func (s *supply) pause() time.Duration {
	const shortest = 10 * time.Millisecond
	return min(max(shortest, s.latest/8, time.Since(s.moved)/16), itemTime/8)
}

// offer queues the next range, unless an earlier round has its result.
func (s *supply) offer(ctx context.Context) error {
	h, from := s.hunt, s.next
	to, err := s.cut(ctx, from)
	if to == nil {
		s.all = true
		return err
	}
	s.next, s.all, s.open = *to+1, *to == h.To, s.open+1
	s.latest = s.perSeed * time.Duration(*to-from+1)
	if done, err := broker.Get[result](ctx, s.broker, h.key("result", from)); done != nil || err != nil {
		return err
	}
	return s.queue.Offer(ctx, item{*h, from, *to})
}

// cut says where the range that begins at a seed ends. Once time is up only those exist that were cut before,
// and the first: on a busy machine a short limit may pass before any seed has begun.
func (s *supply) cut(ctx context.Context, from uint64) (to *uint64, err error) {
	h, left := s.hunt, s.hunt.timeLeft()
	if left <= 0 && from != h.From {
		return broker.Get[uint64](ctx, s.broker, h.key("range", from))
	}
	return broker.First(ctx, s.broker, h.key("range", from), from+min(h.To-from, s.size(h.To-from, min(itemTime, left/4))-1))
}

// size is how many of the seeds that are left the next item gets. Towards the end items shrink (guided
// self-scheduling).
func (s *supply) size(left uint64, aim time.Duration) uint64 {
	if s.perSeed == 0 {
		return 1
	}
	within := func(d time.Duration) uint64 { return uint64(min(max(1, d/s.perSeed), mostSeeds)) }
	return max(within(shortestItem), min(within(aim), trust*s.hunt.Ran, left/uint64(2*max(1, s.lanes))))
}
