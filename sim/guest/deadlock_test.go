//go:build linux && (amd64 || arm64)

package guest_test

import (
	"net"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"distsim/sim"
	"distsim/sim/guest"
)

// lockUser runs the case that its argument names, beside a listener that keeps the process from being stuck as a whole.
var lockUser = guest.Func(func() {
	if unsafe.Sizeof(sync.Mutex{}) != 8 || unsafe.Sizeof(sync.RWMutex{}) != 24 {
		panic("the sizes of the locks have changed")
	}
	if len(os.Args) == 2 {
		l, err := net.Listen("tcp", ":7000")
		if err != nil {
			panic(err)
		}
		go l.Accept()
	}
	lockCases[os.Args[1]](new(sync.Mutex), new(sync.RWMutex))
})

var lockCases = map[string]func(mu *sync.Mutex, rw *sync.RWMutex){
	"twice": func(mu *sync.Mutex, _ *sync.RWMutex) {
		mu.Lock() // @twice1
		go func() { mu.Lock() }()
		mu.Lock() // @twice2
	},
	"inversion": func(mu *sync.Mutex, rw *sync.RWMutex) {
		go func() {
			rw.Lock() // @rw
			time.Sleep(time.Second)
			mu.Lock() // @then-mu
		}()
		mu.TryLock() // @mu
		time.Sleep(time.Second)
		rw.Lock() // @then-rw
	},
	"recursive read": func(_ *sync.Mutex, rw *sync.RWMutex) {
		rw.RLock() // @read1
		go func() {
			rw.Lock() // @writer
		}()
		time.Sleep(time.Second)
		rw.RLock() // @read2
	},
	"upgrade": func(_ *sync.Mutex, rw *sync.RWMutex) {
		rw.TryRLock() // @shared
		rw.Lock()     // @exclusive
	},
	"held for long": func(mu *sync.Mutex, rw *sync.RWMutex) {
		mu.Lock()
		go func() { rw.Lock(); mu.Lock(); rw.Unlock() }()
		go rw.RLock()
		time.Sleep(time.Minute)
		mu.Unlock()
	},
	"semaphore": func(mu *sync.Mutex, _ *sync.RWMutex) {
		for _, wait := range []time.Duration{2 * time.Second, time.Minute, time.Minute} {
			mu.Lock()
			time.AfterFunc(wait, mu.Unlock)
		}
	},
	"read lock handed over": func(_ *sync.Mutex, rw *sync.RWMutex) {
		rw.RLock()
		go func() { rw.RLock(); time.Sleep(time.Minute); rw.RUnlock() }()
		go rw.RUnlock()
		time.Sleep(time.Second)
		rw.Lock()
	},
}

func runLockCase(t *testing.T, args ...string) (violations []sim.Violation, done bool) {
	w := sim.New(sim.Config{Seed: 1})
	t.Cleanup(w.Close)
	w.AddClient(lockUser.Node(args...))
	done = w.RunClients(sim.Time(time.Hour))
	return w.Violations(), done
}

func TestLockCycleIsADeadlock(t *testing.T) {
	for name, want := range map[string][]string{
		"twice": {"waits at @twice2 for a mutex that it locked at @twice1"},
		"inversion": {
			"waits at @then-rw for a mutex that goroutine N locked at @rw",
			"waits at @then-mu for a mutex that goroutine N locked at @mu",
		},
		"recursive read": {
			"waits at @read2 to read-lock an RWMutex for which goroutine N called Lock at @writer",
			"waits at @writer for an RWMutex that goroutine N read-locked at @read1",
		},
		"upgrade": {"waits at @exclusive for an RWMutex that it read-locked at @shared"},
	} {
		found, _ := runLockCase(t, name)
		if len(found) != 1 || found[0].Property != "deadlock" {
			t.Errorf("%s: got %v, want a deadlock", name, found)
			continue
		}
		v := found[0]
		detail := regexp.MustCompile(`goroutine \d+`).ReplaceAllString(v.Detail, "goroutine N")
		for _, part := range want {
			if part = withMarkedLines(t, "deadlock_test.go", part); !strings.Contains(detail, part) {
				t.Errorf("%s: %q lacks %q", name, v.Detail, part)
			}
		}
		if n := len(regexp.MustCompile(`(?m)^goroutine `).FindAllString(v.Stack, -1)); n != len(want) {
			t.Errorf("%s: got %d stacks, want %d:\n%s", name, n, len(want), v.Stack)
		}
		if v.At < sim.Time(3*time.Second) || v.At > sim.Time(5*time.Second) {
			t.Errorf("%s: reported at %v, want 3s after the cycle closed", name, v.At)
		}
	}
}

func TestLockCycleInAStuckProcessIsReportedAtOnce(t *testing.T) {
	found, _ := runLockCase(t, "twice", "without a listener")
	if len(found) != 1 || found[0].At != 0 || !strings.Contains(found[0].Detail, "for a mutex that it locked") {
		t.Errorf("got %v, want the cycle at 0s", found)
	}
}

func TestLongWaitForALockIsNoDeadlock(t *testing.T) {
	for _, name := range []string{"held for long", "semaphore", "read lock handed over"} {
		if found, done := runLockCase(t, name); len(found) > 0 || !done {
			t.Errorf("%s: the program has ended: %t; violations: %v", name, done, found)
		}
	}
}
