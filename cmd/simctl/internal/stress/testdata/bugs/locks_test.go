package bugs

import (
	"sync"
	"testing"
)

// Two transfers lock their accounts in opposite orders.
func transferOrder(t *testing.T, fixed bool) {
	var accounts [2]sync.Mutex
	transfer := func(from, to int) {
		if fixed {
			from, to = min(from, to), max(from, to)
		}
		accounts[from].Lock()
		defer accounts[from].Unlock()
		accounts[to].Lock()
		defer accounts[to].Unlock()
	}
	var wg sync.WaitGroup
	wg.Go(func() { transfer(0, 1) })
	wg.Go(func() { transfer(1, 0) })
	wg.Wait()
}

// Each of five philosophers takes the left fork first.
func philosophers(t *testing.T, fixed bool) {
	var forks [5]sync.Mutex
	var wg sync.WaitGroup
	for i := range forks {
		first, second := i, (i+1)%len(forks)
		if fixed {
			first, second = min(first, second), max(first, second)
		}
		wg.Go(func() {
			forks[first].Lock()
			defer forks[first].Unlock()
			forks[second].Lock()
			defer forks[second].Unlock()
		})
	}
	wg.Wait()
}

// A reader locks twice, and a writer arrives in between.
func recursiveReadLock(t *testing.T, fixed bool) {
	var mu sync.RWMutex
	size := 0
	get := func() int {
		mu.RLock()
		defer mu.RUnlock()
		return size
	}
	var wg sync.WaitGroup
	wg.Go(func() {
		mu.Lock()
		defer mu.Unlock()
		size++
	})
	mu.RLock()
	if !fixed {
		get()
	}
	mu.RUnlock()
	wg.Wait()
}

// A publisher sends under the lock that its subscriber needs between two receives.
func sendUnderLock(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	events, seen := make(chan int, 2), 0
	wg.Go(func() {
		for range events {
			mu.Lock()
			seen++
			mu.Unlock()
		}
	})
	for i := range 4 {
		mu.Lock()
		if !fixed {
			events <- i
		}
		mu.Unlock()
		if fixed {
			events <- i
		}
	}
	close(events)
	wg.Wait()
}

func TestBugTransferOrder(t *testing.T)       { transferOrder(t, false) }
func TestFixedTransferOrder(t *testing.T)     { transferOrder(t, true) }
func TestBugPhilosophers(t *testing.T)        { philosophers(t, false) }
func TestFixedPhilosophers(t *testing.T)      { philosophers(t, true) }
func TestBugRecursiveReadLock(t *testing.T)   { recursiveReadLock(t, false) }
func TestFixedRecursiveReadLock(t *testing.T) { recursiveReadLock(t, true) }
func TestBugSendUnderLock(t *testing.T)       { sendUnderLock(t, false) }
func TestFixedSendUnderLock(t *testing.T)     { sendUnderLock(t, true) }
