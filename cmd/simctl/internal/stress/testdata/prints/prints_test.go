// Package prints has a bug that depends on the schedule. Its tests run with and without the lines that end in "added".
package prints

import (
	"fmt"
	"log"
	"log/slog"
	"math/rand"
	"os"
	"sync"
	"testing"
	"time"
)

var (
	began   = time.Now()
	jsonLog = slog.New(slog.NewJSONHandler(os.Stderr, nil))
)

type hall struct {
	mu     sync.Mutex
	owners map[int]int // by seat
}

func (h *hall) String() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return fmt.Sprint(h.owners)
}

func (h *hall) freeSeat() int {
	log.Print("looking") // added
	h.mu.Lock()
	defer h.mu.Unlock()
	fmt.Println(h.owners) // added
	for seat, owner := range h.owners {
		slog.Info("seat", "owner", owner) // added
		if owner == 0 {
			println("free", seat) // added
			return seat
		}
	}
	return 0
}

func (h *hall) assign(seat, guest int) (previous int) {
	fmt.Fprintln(os.Stderr, seat, guest) // added
	h.mu.Lock()
	defer h.mu.Unlock()
	jsonLog.Info("assign", "owners", h.owners) // added
	previous = h.owners[seat]
	h.owners[seat] = guest
	log.Printf("%v", h.owners) // added
	return previous
}

func pause() {
	log.Print(time.Since(began)) // added
	random := rand.New(rand.NewSource(time.Now().UnixNano()))
	fmt.Println("pausing") // added
	time.Sleep(time.Duration(random.Intn(2000)+rand.Intn(2000)) * time.Microsecond)
}

// visitor can be inlined only without its prints, which renames its closure.
func visitor(t *testing.T, h *hall, guest int) func() {
	t.Helper()            // added
	t.Log("guest", guest) // added
	return func() {
		t.Logf("%d arrives", guest) // added
		for range 4 {
			pause()
			fmt.Println(os.Getenv("HOME")) // added
			seat := h.freeSeat()
			log.Println(guest, "wants", seat) // added
			<-time.After(100 * time.Microsecond)
			if h.assign(seat, guest) != 0 {
				t.Error("a seat is booked twice")
			}
			os.Stdout.WriteString("booked\n") // added
		}
		slog.Warn("leaving") // added
	}
}

func TestBooking(t *testing.T) {
	log.SetOutput(os.Stdout) // added
	h := &hall{owners: map[int]int{}}
	for seat := range 20 {
		h.owners[seat] = 0
	}
	t.Log(h.owners) // added
	var guests sync.WaitGroup
	for guest := range 3 {
		fmt.Printf("starting %d\n", guest) // added
		log.Print(guest)                   // added
		guests.Go(visitor(t, h, guest+1))
		t.Log("started") // added
	}
	if os.Getenv("STRINGER") != "" {
		log.Print(h)
	}
	guests.Wait()
	fmt.Println("done at", time.Now()) // added
}

func TestLostUpdateAcrossAPrint(t *testing.T) {
	count := 0
	var both sync.WaitGroup
	for range 2 {
		both.Go(func() {
			old := count
			log.Print(old)
			count = old + 1
		})
	}
	both.Wait()
	if count != 2 {
		t.Fatal("an update is lost")
	}
}

func TestOnlyPrints(t *testing.T) {
	done := false
	time.AfterFunc(time.Millisecond, func() { done = true })
	for !done {
		log.Print()
	}
}

func TestClock(t *testing.T) {
	for readings := range 100 {
		start := time.Now()
		for range readings {
			next := time.Now()
			if !next.After(start) || time.Since(next) >= time.Since(next) {
				t.Fatal("the clock stands still")
			}
			start = next
		}
		time.Sleep(time.Millisecond)
		if slept := time.Since(start); slept < time.Millisecond {
			t.Fatalf("slept for %v", slept)
		}
	}
}

func TestFastTicker(t *testing.T) {
	ticks, start := time.Tick(time.Nanosecond), time.Now()
	for range 2000 {
		<-ticks
	}
	if took := time.Since(start); took < 90*time.Millisecond {
		t.Fatalf("2,000 ticks take %v, so a long test would need too many", took)
	}
}
