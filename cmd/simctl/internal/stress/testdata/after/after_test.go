// Package after has tests that pass, and leave goroutines behind.
package after

import (
	"math/rand/v2"
	"net"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	if os.Getenv("WATCHDOG") != "" {
		go func() {
			time.Sleep(30 * time.Second)
			panic("the tests take too long")
		}()
	}
	m.Run()
}

// unanswered leaves a sender, after a function has had its channel.
func unanswered(use func(chan int)) {
	reply := make(chan int)
	use(reply)
	go func() {
		reply <- 1 // @send
	}()
}

var (
	pending     sync.Map
	subscribers = map[chan int]bool{}
	neighbours  [2]*int64
)

func TestLeakOfASender(t *testing.T) { unanswered(func(chan int) {}) }

func TestLeakAfterSyncMap(t *testing.T) {
	pending.Store(0, 0)
	unanswered(func(c chan int) { pending.Store(c, 0); pending.Store(c, c); pending.Delete(c) })
}

func TestLeakAfterMap(t *testing.T) {
	for range 20 {
		subscribers[make(chan int)] = true
	}
	unanswered(func(c chan int) { subscribers[c], subscribers[c] = false, true; delete(subscribers, c) })
}

func TestLeakAfterFinalizers(t *testing.T) {
	unanswered(func(c chan int) {
		runtime.SetFinalizer(&c, func(*chan int) {})
		runtime.SetFinalizer(&c, nil)
		runtime.AddCleanup(new(string), func(chan int) {}, c).Stop()
	})
}

func TestLeakAtAMutex(t *testing.T) {
	neighbours[0] = new(int64)
	mu := new(sync.Mutex)
	neighbours[1] = new(int64)
	mu.Lock()
	go func() {
		mu.Lock() // @mutex
	}()
}

// The worker misses its only signal if it is not waiting yet.
func TestLeakOnSomeSeeds(t *testing.T) {
	stop := make(chan int)
	go func() {
		<-stop // @missed
	}()
	time.Sleep(time.Millisecond)
	select {
	case stop <- 1:
	default:
	}
}

var global = make(chan int)

func TestLeakBesideAGlobalWorker(t *testing.T) {
	go func() { <-global }()
	var never sync.WaitGroup
	never.Add(1)
	go func() {
		never.Wait() // @group
	}()
}

func TestCoin(t *testing.T) {
	if rand.N(2) == 0 {
		go func() { <-make(chan int) }()
	}
}

func TestLatePanic(t *testing.T) {
	go func() {
		time.Sleep(10 * time.Second)
		panic("too late") // @panic
	}()
}

// A ticker keeps running beside the cycle.
func TestLateCycle(t *testing.T) {
	TestLastingPoller(t)
	locks := make([]sync.Mutex, 2)
	for i := range locks {
		go func() {
			locks[i].Lock()
			time.Sleep(100 * time.Millisecond)
			locks[1-i].Lock() // @cycle
		}()
	}
}

func TestIdleWorker(t *testing.T) {
	jobs := make(chan int)
	var workers sync.WaitGroup
	workers.Go(func() { <-jobs })
	go workers.Wait()
}

func TestReachable(t *testing.T) { unanswered(func(c chan int) { subscribers[c] = true }) }

func TestFinalized(t *testing.T) {
	unanswered(func(c chan int) { runtime.SetFinalizer(&c, func(c *chan int) { <-*c }) })
}

func TestLastingPoller(t *testing.T) {
	go func() {
		for {
			time.Sleep(time.Millisecond)
		}
	}()
}

func TestLastingSpin(t *testing.T) {
	go func() {
		for never := new(atomic.Bool); !never.Load(); {
		}
	}()
}

func TestLastingTimer(t *testing.T) {
	unanswered(func(c chan int) { time.AfterFunc(time.Hour, func() { <-c }) })
}

func TestLastingListener(t *testing.T) {
	l, _ := net.Listen("tcp", "localhost:0")
	go l.Accept()
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
}

// What makes those maps forget must not change a range.
func TestLastingRange(t *testing.T) {
	var m sync.Map
	for _, key := range []any{nil, 1, 2, 3} {
		m.Store(key, 0)
	}
	visits := map[any]int{}
	m.Range(func(key, _ any) bool {
		visits[key]++
		m.Store(2, 1)
		m.Delete(3)
		return true
	})
	if visits[nil] != 1 || visits[1] != 1 || visits[2] != 1 {
		t.Error(visits)
	}
}

func TestBusyLoop(t *testing.T) {
	go func() {
		time.Sleep(time.Second)
		for n := 0; ; n++ {
		}
	}()
}
