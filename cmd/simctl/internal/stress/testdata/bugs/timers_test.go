package bugs

import (
	"sync"
	"testing"
	"time"
)

// The callback of a timer has started, and runs after Stop has returned.
func callbackAfterStop(t *testing.T, fixed bool) {
	var mu sync.Mutex
	closed, ran := false, make(chan struct{})
	timer := time.AfterFunc(2*time.Millisecond, func() {
		defer close(ran)
		mu.Lock()
		defer mu.Unlock()
		if closed && !fixed {
			t.Error("flushed a closed writer")
		}
	})
	time.Sleep(time.Millisecond)
	mu.Lock()
	stopped := timer.Stop()
	closed = true
	mu.Unlock()
	if !stopped {
		<-ran
	}
}

// The expiry of an old entry removes the one that has replaced it.
func staleExpiry(t *testing.T, fixed bool) {
	var mu sync.Mutex
	value, expired := "old", make(chan struct{})
	timer := time.AfterFunc(3*time.Millisecond, func() {
		defer close(expired)
		mu.Lock()
		defer mu.Unlock()
		if !fixed || value == "old" {
			value = ""
		}
	})
	time.Sleep(time.Millisecond)
	mu.Lock()
	stopped := timer.Stop()
	value = "new"
	mu.Unlock()
	if !stopped {
		<-expired
	}
	if value != "new" {
		t.Errorf("the value is %q, want new", value)
	}
}

// A lease expires between its check and the write that it guards.
func expiredLease(t *testing.T, fixed bool) {
	var mu sync.Mutex
	owner := "a"
	defer time.AfterFunc(4*time.Millisecond, func() {
		mu.Lock()
		defer mu.Unlock()
		owner = "b"
	}).Stop()
	holds := func() bool {
		mu.Lock()
		defer mu.Unlock()
		return owner == "a"
	}
	if holds() {
		mu.Lock()
		defer mu.Unlock()
		if owner != "a" && !fixed {
			t.Error("a wrote under the lease of b")
		}
	}
}

// A waiter times out just as it is handed the token, which is then lost.
func timeoutLosesToken(t *testing.T, fixed bool) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	waiting, free, grant := true, 0, make(chan int, 1)
	wg.Go(func() {
		time.Sleep(time.Millisecond)
		mu.Lock()
		defer mu.Unlock()
		if waiting {
			grant <- 1
		} else {
			free++
		}
	})
	held := 0
	select {
	case held = <-grant:
	case <-time.After(2 * time.Millisecond):
		mu.Lock()
		if waiting = false; fixed {
			free += len(grant)
		}
		mu.Unlock()
	}
	if wg.Wait(); held+free != 1 {
		t.Errorf("there are %d tokens, want 1", held+free)
	}
}

func TestBugCallbackAfterStop(t *testing.T)   { callbackAfterStop(t, false) }
func TestFixedCallbackAfterStop(t *testing.T) { callbackAfterStop(t, true) }
func TestBugStaleExpiry(t *testing.T)         { staleExpiry(t, false) }
func TestFixedStaleExpiry(t *testing.T)       { staleExpiry(t, true) }
func TestBugExpiredLease(t *testing.T)        { expiredLease(t, false) }
func TestFixedExpiredLease(t *testing.T)      { expiredLease(t, true) }
func TestBugTimeoutLosesToken(t *testing.T)   { timeoutLosesToken(t, false) }
func TestFixedTimeoutLosesToken(t *testing.T) { timeoutLosesToken(t, true) }
