package recovery

import (
	"slices"
	"sync"
)

// Memory is what the runs of one test share, so that none pays for what another has found out. They may use it in parallel.
type Memory struct {
	baselines sync.Map // by Length
	lost      sync.Map // by key

	learning sync.Mutex

	shown     sync.Map // as lost, for what has gone wrong with true clocks
	confirmed sync.Map // the seeds that have run again for that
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
	m.baselines.Store(l, b)
	return b
}

// Learned is Baseline without a run; nil if none has been made.
func (m *Memory) Learned(l Length) *Baseline {
	value, _ := m.baselines.Load(l)
	b, _ := value.(*Baseline)
	return b
}

// First is the length of the run from which the checks learn.
var First = Length{Rounds: 2}

// NoteLost records that some work of a seed has not ended in all of its extra time, with exact timers.
func (m *Memory) NoteLost(key string, seed uint64) { noteSeed(&m.lost, key, seed) }

// WasLost reports whether that is so for a lower seed. So the first seed that fails never depends on it.
func (m *Memory) WasLost(key string, seed uint64) bool { return hasLower(&m.lost, key, seed) }

// AnyLost is WasLost for any work.
func (m *Memory) AnyLost(seed uint64) bool {
	for _, first := range m.lost.Range {
		if first.(uint64) < seed {
			return true
		}
	}
	return false
}

// NoteShown records what has gone wrong in a seed with true clocks.
func (m *Memory) NoteShown(keys []string, seed uint64) {
	for _, key := range keys {
		noteSeed(&m.shown, key, seed)
	}
}

// MustConfirm reports whether a seed with wrong clocks has anything that no lower one has shown. Its answer for a seed stays.
func (m *Memory) MustConfirm(keys []string, seed uint64) bool {
	if slices.ContainsFunc(keys, func(key string) bool { return !hasLower(&m.shown, key, seed) }) {
		m.confirmed.Store(seed, true)
	}
	_, must := m.confirmed.Load(seed)
	return must
}

func noteSeed(lowest *sync.Map, key string, seed uint64) {
	if first, known := lowest.LoadOrStore(key, seed); known && seed < first.(uint64) {
		lowest.Store(key, seed)
	}
}

func hasLower(lowest *sync.Map, key string, seed uint64) bool {
	first, known := lowest.Load(key)
	return known && first.(uint64) < seed
}
