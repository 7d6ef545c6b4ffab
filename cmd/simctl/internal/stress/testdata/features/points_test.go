package features

import (
	"crypto/subtle"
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

// Each way to poll every microsecond for a second gets far fewer than a million turns. The first waits are exact.
func TestPollsFast(t *testing.T) {
	start := time.Now()
	time.Sleep(time.Microsecond)
	if took := time.Since(start); took > 50*time.Microsecond {
		t.Errorf("the first sleep took %v", took)
	}
	ticker, timer := time.NewTicker(time.Microsecond), time.NewTimer(0)
	defer ticker.Stop()
	for name, wait := range map[string]func(){
		"ticker": func() { <-ticker.C },
		"sleep":  func() { time.Sleep(time.Microsecond) },
		"after":  func() { <-time.After(time.Microsecond) },
		"reset":  func() { timer.Reset(time.Microsecond); <-timer.C },
	} {
		turns := 0
		for start := time.Now(); time.Since(start) < time.Second; turns++ {
			wait()
		}
		if turns < 9000 || turns > 12_000 {
			t.Errorf("%s: %d turns", name, turns)
		}
	}
}

func TestConstantTime(t *testing.T) {
	first := t.Name()[0]
	if subtle.ConstantTimeByteEq(first, 'T') != 1 || subtle.ConstantTimeByteEq(first, 't') != 0 {
		t.Error("the comparison is wrong")
	}
}

// The messages take less than a time slice, but far longer than the timer.
func TestTinyTimeout(t *testing.T) {
	ping := make(chan int)
	defer close(ping)
	go func() {
		for range ping {
		}
	}()
	var fired atomic.Bool
	time.AfterFunc(100*time.Nanosecond, func() { fired.Store(true) })
	for start := time.Now(); time.Since(start) < 15*time.Microsecond; {
		ping <- 1
	}
	if !fired.Load() {
		t.Error("the timer has not fired")
	}
}
