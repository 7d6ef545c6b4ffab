package features

import (
	"sync/atomic"
	"testing"
	"time"
)

// It also shows that a loop ends which spins on an atomic value.
func TestAtomicsApart(t *testing.T) {
	var ready, value atomic.Int32
	go func() {
		ready.Store(1)
		value.Store(42)
	}()
	for ready.Load() == 0 {
	}
	if value.Load() != 42 {
		t.Error("ready without a value")
	}
}

func TestChildIsEarly(t *testing.T) {
	ran := false
	go func() { ran = true }()
	if ran {
		t.Error("the child ran first")
	}
}

func TestChildIsLate(t *testing.T) {
	ran := false
	go func() { ran = true }()
	if time.Sleep(100 * time.Microsecond); !ran {
		t.Error("the child has not run")
	}
}

func TestCountsSleeps(t *testing.T) {
	start := time.Now()
	for range 40 {
		time.Sleep(time.Millisecond)
	}
	if time.Since(start) > 60*time.Millisecond {
		t.Error("too slow")
	}
}
