//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"runtime"
	"runtime/metrics"
	"sync"
	"testing"
)

func init() {
	programs["map model"] = func() { checkAgainstModel(func() store { return plainMap{} }) }
	programs["sync.Map model"] = func() { checkAgainstModel(func() store { return &sharedMap{} }) }
	programs["map evictions"] = func() { evict(plainMap{}) }
	programs["sync.Map evictions"] = func() { evict(&sharedMap{}) }
	programs["map memory"] = func() { churn(plainMap{}) }
	programs["sync.Map memory"] = func() { churn(&sharedMap{}) }
	programs["NaN keys"] = nanKeys
}

// A store is a map whose keys contain addresses.
type store interface {
	put(c *cell)
	remove(c *cell)
	each(yield func(*cell) bool)
	clear()
	clone() store
}

type plainMap map[any]bool

func (m plainMap) put(c *cell)    { m[c] = true }
func (m plainMap) remove(c *cell) { delete(m, c) }
func (m plainMap) clear()         { clear(m) }
func (m plainMap) clone() store   { return maps.Clone(m) }
func (m plainMap) each(yield func(*cell) bool) {
	for c := range m {
		if !yield(c.(*cell)) {
			return
		}
	}
}

type sharedMap struct{ sync.Map }

func (m *sharedMap) put(c *cell)    { m.Store(c, true) }
func (m *sharedMap) remove(c *cell) { m.Delete(c) }
func (m *sharedMap) clear()         { m.Clear() }
func (m *sharedMap) each(yield func(*cell) bool) {
	m.Range(func(c, _ any) bool { return yield(c.(*cell)) })
}

func (m *sharedMap) clone() store {
	other := &sharedMap{}
	for c := range m.each {
		other.LoadOrStore(c, true)
	}
	return other
}

// checkAgainstModel changes a store at random, also within ranges, and prints a hash of their orders.
func checkAgainstModel(empty func() store) {
	var order uint64
	for _, size := range []int{6, 12, 70, 3000} {
		cells, s, in := make([]*cell, size), empty(), make([]bool, size)
		for i := range cells {
			cells[i], garbage = &cell{n: i}, make([]byte, rand.N(4096))
		}
		change := func() (i int) {
			i = rand.N(size)
			if in[i] = rand.N(3) > 0; in[i] {
				s.put(cells[i])
			} else {
				s.remove(cells[i])
			}
			return i
		}
		for round := range 60 {
			for range rand.N(size) {
				change()
			}
			switch old := s; round % 20 {
			case 9:
				s = old.clone()
				old.put(cells[0])
				old.clear()
			case 19:
				s.clear()
				clear(in)
			}
			order = order*31 + rangeOnce(s, in, change)
		}
	}
	fmt.Println(order)
}

// rangeOnce panics unless a range yields each key that stays in the store exactly once, and none that is absent.
func rangeOnce(s store, in []bool, change func() int) (order uint64) {
	due := append([]bool(nil), in...)
	seen := make([]bool, len(in))
	for c := range s.each {
		if !in[c.n] || seen[c.n] {
			panic(fmt.Sprint("key ", c.n, " is absent, or came twice"))
		}
		due[c.n], seen[c.n], order = false, true, order*31+uint64(c.n)
		if i := change(); !in[i] {
			due[i], seen[i] = false, false
		}
	}
	for i := range due {
		if due[i] {
			panic(fmt.Sprint("key ", i, " was skipped"))
		}
	}
	return order
}

// evict takes the first key of a range over a large store, after the oldest half is gone.
func evict(s store) {
	cells := make([]*cell, 100_000)
	for i := range cells {
		cells[i] = &cell{n: i}
		s.put(cells[i])
	}
	for _, c := range cells[:45_000] {
		s.remove(c)
	}
	for range 50_000 {
		for c := range s.each {
			s.remove(c)
			break
		}
		s.put(new(cell))
	}
	fmt.Println("done")
}

// churn prints whether the heap stays small while many keys pass through a store.
func churn(s store) {
	var live [100]*cell
	for i := range 500_000 {
		s.remove(live[i%len(live)])
		live[i%len(live)] = new(cell)
		s.put(live[i%len(live)])
	}
	runtime.GC()
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(heap)
	fmt.Println(heap[0].Value.Uint64() < 8<<20)
	runtime.KeepAlive(s)
}

func nanKeys() {
	m, n := map[any]bool{}, 0
	for i := range 20 {
		m[math.NaN()] = true
		for range m {
			n++
		}
		m[&cell{n: i}] = true
	}
	fmt.Println(n)
}

func TestMapsWithAddressesKeepGosRules(t *testing.T) {
	for _, program := range []string{"map model", "sync.Map model"} {
		a, b := runAlone(t, 1, withEnv(named, "GOGC=10"), program), runAlone(t, 1, withEnv(named, "GOGC=400"), program)
		if a, b := output(t, a), output(t, b); a != b || a == "" {
			t.Errorf("%s: the orders depend on the collector: %q and %q", program, a, b)
		}
	}
}

// If a range began by sorting its keys, the evictions would exceed the limit for a hang many times over.
func TestMapsWithAddressesCostWhatTheyDoNatively(t *testing.T) {
	for program, want := range map[string]string{
		"map evictions": "done", "sync.Map evictions": "done", "map memory": "true", "sync.Map memory": "true", "NaN keys": "400",
	} {
		if got := output(t, runAlone(t, 1, named, program)); got != want {
			t.Errorf("%s: printed %q, want %q", program, got, want)
		}
	}
}
