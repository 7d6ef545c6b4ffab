package hunt

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
)

// A Loop runs seeds in parallel, and enters their results in order. So what it has entered has no gaps and does not
// depend on timing, and it keeps only the results that came early.
//
// It holds its lock while it calls Last, Enter, Enough, Over and Ended. Others take the lock to read what those have written.
type Loop[T any] struct {
	sync.Mutex

	From, To uint64 // inclusive
	Step     uint64 // from one seed to the next; 0: 1
	Gaps     Gaps   // not with a Step
	Workers  int
	Owed     func() bool // reports whether From runs although the context has ended; may be nil

	// Worker returns the function with which one goroutine runs its seeds. An error of that ends the loop.
	Worker func() func(seed uint64) (T, error)

	// Enter takes the next result, and reports whether later seeds still count.
	Enter func(seed uint64, result T) (more bool)

	// These may be nil.
	Last   func(result T) bool // is asked as soon as a seed has ended: true means that no later one counts
	Enough func() bool         // is asked after results were entered: true lets no further seed begin
	Over   func() bool         // likewise, but is asked before each seed except From
	Ended  func()              // is told of each seed that has ended

	next      uint64 // to begin
	due       uint64 // to enter
	over      bool   // no further seed begins
	abandoned bool
	running   map[uint64]bool
	early     map[uint64]T
	err       error
}

// Run returns when all seeds that have begun have ended.
func (l *Loop[T]) Run(ctx context.Context) error {
	<-l.Start(ctx)
	return l.Err()
}

// Start begins the loop, and returns a channel that is closed at its end. The context only keeps seeds from beginning.
func (l *Loop[T]) Start(ctx context.Context) <-chan struct{} {
	l.next, l.due, l.Step = l.From, l.From, max(l.Step, 1)
	l.running, l.early = map[uint64]bool{}, map[uint64]T{}
	var workers sync.WaitGroup
	for range max(1, l.Workers) {
		workers.Go(func() {
			try := l.Worker()
			for seed, ok := l.take(ctx); ok; seed, ok = l.take(ctx) {
				result, err := try(seed)
				l.done(seed, result, err)
			}
		})
	}
	ended := make(chan struct{})
	go func() {
		workers.Wait()
		close(ended)
	}()
	return ended
}

// Err is the first error of a seed.
func (l *Loop[T]) Err() error {
	l.Lock()
	defer l.Unlock()
	return l.err
}

// Abandon enters nothing more. It returns the seeds that are still running, and the results that wait for them.
func (l *Loop[T]) Abandon() (running []uint64, early []T) {
	l.Lock()
	defer l.Unlock()
	l.abandoned, l.over = true, true
	for _, seed := range slices.Sorted(maps.Keys(l.early)) {
		early = append(early, l.early[seed])
	}
	return slices.Sorted(maps.Keys(l.running)), early
}

func (l *Loop[T]) take(ctx context.Context) (seed uint64, ok bool) {
	l.Lock()
	defer l.Unlock()
	if l.over || l.err != nil || l.next > l.To || l.Over != nil && l.next != l.From && l.Over() {
		return 0, false
	}
	owed := l.next == l.From && l.Owed != nil && l.Owed()
	if ctx.Err() != nil && !owed {
		return 0, false
	}
	seed = l.next
	l.over = l.To-seed < l.Step // next may wrap around
	l.next = l.Gaps.Skip(seed + l.Step)
	l.running[seed] = true
	return seed, true
}

// done enters a result, and those that have waited for it.
func (l *Loop[T]) done(seed uint64, result T, err error) {
	l.Lock()
	defer l.Unlock()
	if l.abandoned {
		return
	}
	delete(l.running, seed)
	if err != nil {
		l.err = cmp.Or(l.err, err)
		return
	}
	if l.Last != nil && l.Last(result) {
		l.To = min(l.To, seed)
	}
	l.early[seed] = result
	due := l.due
	for result, ok := l.early[l.due]; ok && l.due <= l.To; result, ok = l.early[l.due] {
		delete(l.early, l.due)
		if !l.Enter(l.due, result) {
			l.To = l.due
		}
		l.due = l.Gaps.Skip(l.due + l.Step)
	}
	if l.Enough != nil && l.due != due && !l.over {
		l.over = l.Enough()
	}
	if l.Ended != nil {
		l.Ended()
	}
}
