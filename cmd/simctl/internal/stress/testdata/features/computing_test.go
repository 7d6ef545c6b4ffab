package features

import (
	"context"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"
)

var state uint64 = 1

// compute takes 30ms or more of CPU time, unless it is stopped.
func compute(stopped func() bool) (finished bool) {
	for range 25 {
		x := state
		for range 1 << 20 {
			x ^= x << 13
			x ^= x >> 7
			x ^= x << 17
		}
		state = x
		if stopped() {
			return false
		}
	}
	return true
}

// computeAll has scheduling points, as real code has.
func computeAll(t *testing.T) { compute(func() bool { return t.Context().Err() != nil }) }

func computeWithTimeout(t *testing.T, timeout time.Duration) {
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if compute(func() bool { return ctx.Err() != nil }) {
		t.Error("the work was not cancelled")
	}
}

// The next three are correct on a real machine.

func TestComputesUntilTimeout(t *testing.T) { computeWithTimeout(t, time.Millisecond) }

func TestComputesUntilDeadline(t *testing.T) {
	start := time.Now()
	if compute(func() bool { return time.Since(start) > time.Millisecond }) {
		t.Error("the work has ended before its deadline")
	}
}

func TestComputesInSubtest(t *testing.T) {
	t.Run("cancelled", func(t *testing.T) { computeWithTimeout(t, time.Millisecond) })
	t.Run("wrong", func(t *testing.T) { t.Error("always") })
}

// The others have bugs.

func TestComputesTooLittle(t *testing.T) { computeWithTimeout(t, time.Hour) }

// It does not wait for its goroutine. The timer is due during the computing, but has nothing to do with the failure.
func TestComputesInPlaceOfWaiting(t *testing.T) {
	defer time.AfterFunc(time.Millisecond, func() {}).Stop()
	var saved atomic.Bool
	name := filepath.Join(t.TempDir(), "saved")
	go func() {
		file, _ := os.Create(name)
		defer file.Close()
		for range 20 {
			file.WriteString("entry")
		}
		file.Sync()
		saved.Store(true)
	}()
	computeAll(t)
	if !saved.Load() {
		t.Error("the file is not saved")
	}
}

func TestComputesBeforeARace(t *testing.T) {
	computeAll(t)
	first := make(chan int, 2)
	for i := range 2 {
		go func() { first <- i }()
	}
	if <-first != 0 {
		t.Error("the second goroutine was first")
	}
}
