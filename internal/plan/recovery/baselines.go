package recovery

import (
	"sync"
	"time"

	"distsim/internal/semantics"
)

// A Length says what a baseline has before its schedule, to be as long as a seed.
type Length struct {
	Rounds   int           // of the probe or the clients
	Age      time.Duration // up to which the servers are then idle
	Idle     time.Duration // Baseline.Idle; 0: the run measures it
	Released bool          // the baseline is for plans of semantics 3
}

// First is the length of the baseline that all checks compare with.
func First(rules semantics.Rules) Length {
	if rules.Has(semantics.BaselineComparison) {
		return Length{}
	}
	return Length{Rounds: 2, Released: true}
}

// OnlyRounds reports whether the baseline ends after its rounds, without the schedule.
func (l Length) OnlyRounds() bool { return l.Rounds > 0 && l == Length{Rounds: l.Rounds} }

// A Cache has the baselines of one test, which runs may use in parallel. Each depends only on the test and its length.
//
// It has no sync.Map, because Go would compile the generic code of that type again in every package that uses run.System.
type Cache struct {
	learning sync.Mutex // is held during a run

	mu  sync.Mutex
	all map[Length]*Baseline
}

// Known is nil if no run has made a baseline of some length.
func (c *Cache) Known(l Length) *Baseline {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.all[l]
}

// Put enters a baseline.
func (c *Cache) Put(l Length, b *Baseline) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all == nil {
		c.all = map[Length]*Baseline{}
	}
	c.all[l] = b
}

// Baselines fills a cache on demand.
type Baselines struct {
	*Cache
	Learn func(Length) *Baseline // makes the run
}

// Get returns the baseline of some length.
func (b Baselines) Get(l Length) *Baseline {
	if known := b.Known(l); known != nil {
		return known
	}
	b.learning.Lock()
	defer b.learning.Unlock()
	if b.Known(l) == nil {
		b.Put(l, b.Learn(l))
	}
	return b.Known(l)
}
