package bugs

import (
	"sync"
	"sync/atomic"
	"testing"
)

// The waiter checks its condition before it takes the lock, and misses the signal.
func condCheckedEarly(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var ready atomic.Bool
	cond := sync.NewCond(&mu)
	go func() {
		mu.Lock()
		ready.Store(true)
		mu.Unlock()
		cond.Signal()
	}()
	if !ready.Load() {
		mu.Lock()
		if !fixed || !ready.Load() {
			cond.Wait()
		}
		mu.Unlock()
	}
}

// A notification is dropped while the worker is between its queue and its channel.
func droppedNotification(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var queued int
	wake, done := make(chan struct{}), make(chan struct{})
	if fixed {
		wake = make(chan struct{}, 1)
	}
	go func() {
		for handled := 0; ; <-wake {
			mu.Lock()
			handled, queued = handled+queued, 0
			mu.Unlock()
			if handled == 3 {
				close(done)
				return
			}
		}
	}()
	for range 3 {
		mu.Lock()
		queued++
		mu.Unlock()
		select {
		case wake <- struct{}{}:
		default:
		}
	}
	<-done
}

// Close wakes one of two waiters.
func signalForBroadcast(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	cond, closed := sync.NewCond(&mu), false
	wait := func() {
		mu.Lock()
		defer mu.Unlock()
		for !closed {
			cond.Wait()
		}
	}
	wg.Go(wait)
	wg.Go(wait)
	mu.Lock()
	closed = true
	mu.Unlock()
	if fixed {
		cond.Broadcast()
	} else {
		cond.Signal()
	}
	wg.Wait()
}

// A consumer that was woken does not check again, and another has taken the item.
func stolenWakeup(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	cond, items := sync.NewCond(&mu), 0
	take := func() {
		mu.Lock()
		defer mu.Unlock()
		for items == 0 {
			if cond.Wait(); !fixed {
				break
			}
		}
		if items--; items < 0 {
			t.Error("took from an empty queue")
		}
	}
	wg.Go(take)
	wg.Go(take)
	for range 2 {
		mu.Lock()
		items++
		mu.Unlock()
		cond.Signal()
	}
	wg.Wait()
}

func TestBugCondCheckedEarly(t *testing.T)      { condCheckedEarly(t, false) }
func TestFixedCondCheckedEarly(t *testing.T)    { condCheckedEarly(t, true) }
func TestBugDroppedNotification(t *testing.T)   { droppedNotification(t, false) }
func TestFixedDroppedNotification(t *testing.T) { droppedNotification(t, true) }
func TestBugSignalForBroadcast(t *testing.T)    { signalForBroadcast(t, false) }
func TestFixedSignalForBroadcast(t *testing.T)  { signalForBroadcast(t, true) }
func TestBugStolenWakeup(t *testing.T)          { stolenWakeup(t, false) }
func TestFixedStolenWakeup(t *testing.T)        { stolenWakeup(t, true) }
