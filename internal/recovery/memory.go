package recovery

import (
	"slices"
	"sync"
)

// Memory is what the runs of one test share, so that none pays for what another has found out. They may use it in parallel.
//
// It has no sync.Map, because Go would compile the generic code of that type again in every package that uses run.System.
type Memory struct {
	learning sync.Mutex // is held during a run that learns

	mu        sync.Mutex // guards the maps
	baselines map[Length]*Baseline
	lost      lowestSeeds     // that have lost some work
	shown     lowestSeeds     // in which something has gone wrong with true clocks
	confirmed map[uint64]bool // the seeds that have run again with true clocks
}

// lock makes the maps ready for use.
func (m *Memory) lock() {
	m.mu.Lock()
	if m.baselines == nil {
		m.baselines = map[Length]*Baseline{}
		m.lost, m.shown = lowestSeeds{}, lowestSeeds{}
		m.confirmed = map[uint64]bool{}
	}
}

// Baseline returns what a run of some length learns, and makes that run unless an earlier call has.
func (m *Memory) Baseline(l Length, learn func(Length) *Baseline) *Baseline {
	if b := m.Learned(l); b != nil {
		return b
	}
	m.learning.Lock()
	defer m.learning.Unlock()
	if b := m.Learned(l); b != nil {
		return b
	}
	b := learn(l)
	m.lock()
	defer m.mu.Unlock()
	m.baselines[l] = b
	return b
}

// Learned is Baseline without a run; nil if none has been made.
func (m *Memory) Learned(l Length) *Baseline {
	m.lock()
	defer m.mu.Unlock()
	return m.baselines[l]
}

// First is the length of the run from which the checks learn.
var First = Length{Rounds: 2}

// NoteLost records that some work of a seed has not ended in all of its extra time, with exact timers.
func (m *Memory) NoteLost(key string, seed uint64) {
	m.lock()
	defer m.mu.Unlock()
	m.lost.note(key, seed)
}

// WasLost reports whether that is so for a lower seed. So the first seed that fails never depends on it.
func (m *Memory) WasLost(key string, seed uint64) bool {
	m.lock()
	defer m.mu.Unlock()
	return m.lost.hasLower(key, seed)
}

// AnyLost is WasLost for any work.
func (m *Memory) AnyLost(seed uint64) bool {
	m.lock()
	defer m.mu.Unlock()
	for _, first := range m.lost {
		if first < seed {
			return true
		}
	}
	return false
}

// NoteShown records what has gone wrong in a seed with true clocks.
func (m *Memory) NoteShown(keys []string, seed uint64) {
	m.lock()
	defer m.mu.Unlock()
	for _, key := range keys {
		m.shown.note(key, seed)
	}
}

// MustConfirm reports whether a seed with wrong clocks has anything that no lower one has shown. Its answer for a seed stays.
func (m *Memory) MustConfirm(keys []string, seed uint64) bool {
	m.lock()
	defer m.mu.Unlock()
	if slices.ContainsFunc(keys, func(key string) bool { return !m.shown.hasLower(key, seed) }) {
		m.confirmed[seed] = true
	}
	return m.confirmed[seed]
}

// lowestSeeds has the lowest seed that was noted for each key.
type lowestSeeds map[string]uint64

func (l lowestSeeds) note(key string, seed uint64) {
	if !l.hasLower(key, seed) {
		l[key] = seed
	}
}

func (l lowestSeeds) hasLower(key string, seed uint64) bool {
	first, known := l[key]
	return known && first < seed
}
