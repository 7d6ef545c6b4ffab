package mistakes

import (
	"sync"
	"sync/atomic"
	"time"
)

// Parallel runs may share memory under a lock of their own. So a run reads its nodes only while no other one goes on.
var (
	entrance sync.Mutex
	active   atomic.Int32 // runs that are not waiting at the entrance
)

// firstSeeds wait longest, so that a test with parallel runs still has some that are watched.
const firstSeeds = 100

// patience is how many milliseconds a run waits for the others to end.
func (w *Watch) patience() int {
	switch {
	case w.World.Seed() <= firstSeeds:
		return 100
	case w.Depth >= Messages:
		return 20
	}
	return 0
}

// Enter precedes the building of the world.
func (w *Watch) Enter() {
	entrance.Lock()
	defer entrance.Unlock()
	if !w.counted.Swap(true) {
		active.Add(1)
	}
}

// Leave ends the watch. Any goroutine may call it.
func (w *Watch) Leave() {
	if w.counted.Swap(false) {
		active.Add(-1)
	}
}

// alone calls read while no other run goes on, or not at all.
func (w *Watch) alone(read func()) {
	if w.goroutines || w.crowded {
		return
	}
	w.Leave()
	defer w.Enter()
	entrance.Lock()
	defer entrance.Unlock()
	for i := 0; i < w.patience() && active.Load() > 0; i++ {
		time.Sleep(time.Millisecond)
	}
	w.crowded = active.Load() > 0
	if !w.crowded {
		read()
	}
}
