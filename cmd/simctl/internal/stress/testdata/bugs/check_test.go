package bugs

import (
	"sync"
	"sync/atomic"
	"testing"
)

// Two withdrawals both see enough money.
func overdraft(t *testing.T, fixed bool) {
	var mu sync.Mutex
	balance := 100
	withdraw := func() {
		mu.Lock()
		enough := balance >= 70
		mu.Unlock()
		if enough {
			mu.Lock()
			if !fixed || balance >= 70 {
				balance -= 70
			}
			mu.Unlock()
		}
	}
	var wg sync.WaitGroup
	wg.Go(withdraw)
	wg.Go(withdraw)
	if wg.Wait(); balance < 0 {
		t.Errorf("the balance is %d", balance)
	}
}

// A reader fills the cache with what it read before the writer invalidated it.
func staleCacheFill(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	stored, cached := 1, 0
	locked := func(f func()) {
		mu.Lock()
		defer mu.Unlock()
		f()
	}
	wg.Go(func() {
		var read int
		locked(func() { read = stored })
		locked(func() {
			if !fixed || read == stored {
				cached = read
			}
		})
	})
	wg.Go(func() {
		locked(func() { stored = 2 })
		locked(func() { cached = 0 })
	})
	if wg.Wait(); cached == 1 {
		t.Error("the cache has the old value")
	}
}

// A sender sees an open queue, which is closed before it sends.
func sendAfterClose(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	queue, closed := make(chan int, 1), false
	wg.Go(func() {
		mu.Lock()
		open := !closed
		if fixed {
			defer mu.Unlock()
		} else {
			mu.Unlock()
		}
		if open {
			queue <- 1
		}
	})
	mu.Lock()
	closed = true
	close(queue)
	mu.Unlock()
	wg.Wait()
}

// A limit is checked and raised with two atomic operations.
func atomicLimit(t *testing.T, fixed bool) {
	var admitted atomic.Int32
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			if fixed {
				admitted.CompareAndSwap(0, 1)
			} else if admitted.Load() < 1 {
				admitted.Add(1)
			}
		})
	}
	if wg.Wait(); admitted.Load() != 1 {
		t.Errorf("admitted %d, want 1", admitted.Load())
	}
}

func TestBugOverdraft(t *testing.T)        { overdraft(t, false) }
func TestFixedOverdraft(t *testing.T)      { overdraft(t, true) }
func TestBugStaleCacheFill(t *testing.T)   { staleCacheFill(t, false) }
func TestFixedStaleCacheFill(t *testing.T) { staleCacheFill(t, true) }
func TestBugSendAfterClose(t *testing.T)   { sendAfterClose(t, false) }
func TestFixedSendAfterClose(t *testing.T) { sendAfterClose(t, true) }
func TestBugAtomicLimit(t *testing.T)      { atomicLimit(t, false) }
func TestFixedAtomicLimit(t *testing.T)    { atomicLimit(t, true) }
