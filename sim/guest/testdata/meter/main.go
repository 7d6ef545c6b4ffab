// Meter counts in two goroutines, in the way that its argument names, and panics if the count is wrong.
package main

import (
	"os"
	"sync"
	"sync/atomic"
	"time"
)

func main() {
	count := map[string]func() int32{"add": add, "store": store, "plain": plain}[os.Args[1]]
	for range 10 {
		if count() != 2 {
			panic("an update is lost")
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func twice(f func()) {
	var wg sync.WaitGroup
	wg.Go(f)
	wg.Go(f)
	wg.Wait()
}

func add() int32 {
	var n atomic.Int32
	twice(func() { n.Add(1) })
	return n.Load()
}

func store() int32 {
	var n atomic.Int32
	twice(func() {
		seen := n.Load()
		n.Store(seen + 1) // @store
	})
	return n.Load()
}

// plain does not wait for a worker that is late.
func plain() (n int32) {
	done := make(chan bool)
	go func() {
		n++ // @worker
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(time.Millisecond):
	}
	return n + 1 // @caller
}
