package features

import (
	"os"
	"sync"
	"testing"
	"time"
)

func needShell(t *testing.T) {
	t.Helper()
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Fatal(err)
	}
}

func TestAlikeFileA(t *testing.T) { needShell(t) }
func TestAlikeFileB(t *testing.T) { needShell(t) }

func TestAlikeFileAndBug(t *testing.T) {
	needShell(t)
	t.Error("only the real machine gets here")
}

func expect(t *testing.T, message string) { t.Errorf("%s: %s", t.Name(), message) }

func TestAlikeLineA(t *testing.T)     { expect(t, "got 1") }
func TestAlikeLineB(t *testing.T)     { expect(t, "got 2") }
func TestAlikeLineOther(t *testing.T) { expect(t, "no reply") }

func TestPollsInVain(t *testing.T) {
	var mu sync.Mutex
	total := 0
	get := func() int {
		mu.Lock()
		defer mu.Unlock()
		return total
	}
	for range 2 {
		go func() {
			seen := get()
			mu.Lock()
			total = seen + 1
			mu.Unlock()
		}()
	}
	ticker, result := time.NewTicker(time.Microsecond), make(chan int)
	defer ticker.Stop()
	for start := time.Now(); time.Since(start) < 2*time.Second; <-ticker.C {
		go func() { result <- get() }()
		if <-result == 2 {
			return
		}
	}
	t.Error("an update was lost")
}
