// Package races shows that the race detector sees exactly the happens-before edges of the program. Each TestBug has a
// data race, between the lines that are marked with its name. No TestFixed has one.
package races

import (
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
	"unique"
	"weak"
)

// unordered writes a variable in two goroutines, with a call after the first write and one before the second.
func unordered(between func()) {
	between() // the first call may use a sync.Once, which is an edge
	var shared int
	var wg sync.WaitGroup
	wg.Go(func() {
		shared = 1 // @unordered
		between()
	})
	time.Sleep(time.Second)
	between()
	shared++ // @unordered
	wg.Wait()
}

func TestBugSleep(t *testing.T) { unordered(func() { time.Sleep(time.Millisecond) }) }
func TestBugYield(t *testing.T) { unordered(runtime.Gosched) }
func TestBugTimer(t *testing.T) { unordered(func() { <-time.After(time.Millisecond) }) }
func TestBugCall(t *testing.T)  { unordered(func() { os.Getwd() }) }
func TestBugOtherLocks(t *testing.T) {
	unordered(func() { mu := new(sync.Mutex); mu.Lock(); mu.Unlock() })
}
func TestBugOtherAtomics(t *testing.T) { unordered(func() { new(atomic.Int32).Add(1) }) }
func TestBugReadLocks(t *testing.T) {
	var rw sync.RWMutex
	unordered(func() { rw.RLock(); rw.RUnlock() })
}
func TestBugAfterFunc(t *testing.T) {
	unordered(func() { done := make(chan int); time.AfterFunc(1, func() { close(done) }); <-done })
}

func TestBugPointerKeys(t *testing.T) {
	m := map[*int]bool{}
	together(func(int) { m[new(int)] = true }) // @keys
}

func TestBugAfterTheTest(t *testing.T) {
	n := 0
	for range 2 {
		go func() { time.Sleep(time.Second); n++ }() // @late
	}
}

// ordered writes a variable before a signal, and after the wait for it.
func ordered(signal, wait func()) {
	var shared int
	go func() { shared = 1; signal() }()
	wait()
	shared++
}

func together(f func(int)) {
	var wg sync.WaitGroup
	for i := range 3 {
		wg.Go(func() { f(i) })
	}
	wg.Wait()
}

func TestFixedLocks(t *testing.T) {
	var mu sync.Mutex
	var rw sync.RWMutex
	for _, l := range []sync.Locker{&mu, &rw} {
		n := 0
		together(func(int) { l.Lock(); n++; l.Unlock() })
		l.Lock()
		ordered(l.Unlock, l.Lock)
	}
}

func TestFixedAtomics(t *testing.T) {
	var p atomic.Pointer[int]
	ordered(func() { p.Store(new(int)) }, func() {
		for p.Load() == nil {
		}
	})
}

func TestFixedTimers(t *testing.T) {
	done := make(chan int)
	ordered(func() { time.AfterFunc(time.Second, func() { close(done) }) }, func() { <-done })
	timer := time.NewTimer(time.Hour)
	ordered(func() { timer.Reset(time.Second) }, func() { <-timer.C })
	ticker := time.NewTicker(time.Millisecond)
	defer ticker.Stop()
	together(func(int) {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Millisecond)
		defer cancel()
		for ctx.Err() == nil {
			<-ticker.C
		}
	})
}

func TestFixedBubble(t *testing.T) { synctest.Test(t, TestFixedTimers) }

func TestFixedSyncMap(t *testing.T) {
	var m sync.Map
	together(func(i int) {
		for k := range 40 {
			m.Store(&k, &i)
			m.Range(func(key, value any) bool { return *value.(*int) >= 0 && *key.(*int) >= 0 })
			if k%2 == 0 {
				m.Delete(&k)
			}
		}
		m.Clear()
	})
}

func TestFixedReadersOfAMap(t *testing.T) {
	type key struct {
		p *int
		s string
	}
	m := map[key]int{}
	for i := range 20 {
		m[key{&i, "a"}]++
		m[key{&i, "a"}]++
	}
	together(func(int) {
		own := map[key]int{}
		for k, v := range m {
			own[k] = v
		}
	})
}

func TestFixedRuntime(t *testing.T) {
	t.Setenv("RACES", "none")
	together(func(i int) {
		for k := range 20 {
			unique.Make(fmt.Sprint(i, k))
			weak.Make(new(int))
			runtime.AddCleanup(new(string), func(int) {}, i)
		}
		runtime.GC()
		next, stop := iter.Pull(slices.Values([]int{1, 2}))
		next()
		stop()
	})
}

func TestFixedFilesAndSockets(t *testing.T) {
	dir := t.TempDir()
	s := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer s.Close()
	together(func(i int) {
		name := fmt.Sprint("file", i)
		os.WriteFile(filepath.Join(dir, name), []byte(name), 0o644)
		r, err := http.Get(s.URL + "/" + name)
		if err != nil {
			t.Error(err)
			return
		}
		defer r.Body.Close()
		if got, _ := io.ReadAll(r.Body); string(got) != name {
			t.Errorf("got %q", got)
		}
	})
	r, w, _ := os.Pipe()
	ordered(func() { w.Write([]byte{1}) }, func() { r.Read(make([]byte, 1)) })
}
