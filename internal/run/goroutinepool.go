package run

import (
	"slices"
	"sync"
	"time"
)

// hand is a goroutine that runs one plan after another. A new one for each would have to grow its
// stack again, which takes as long as a short run.
type hand struct {
	next   chan func() // buffered, so that whoever has taken the hand need not wait
	number string      // as stacks print it
}

// idle are hands without work. They end soon, so that a finished test leaves no goroutines.
var idle struct {
	sync.Mutex
	hands []*hand
}

const idleFor = 20 * time.Millisecond

// give lets a hand do some work, an idle one if there is one.
func give(work func(*hand)) {
	idle.Lock()
	defer idle.Unlock()
	if last := len(idle.hands) - 1; last >= 0 {
		h := idle.hands[last]
		idle.hands = idle.hands[:last]
		h.next <- func() { work(h) }
		return
	}
	h := &hand{next: make(chan func(), 1)}
	h.next <- func() { work(h) }
	go h.run()
}

func (h *hand) run() {
	h.number = goroutine()
	patience := time.NewTimer(idleFor)
	defer patience.Stop()
	for {
		select {
		case work := <-h.next:
			work()
			patience.Reset(idleFor)
			idle.Lock()
			idle.hands = append(idle.hands, h)
			idle.Unlock()
		case <-patience.C:
			if h.leaves() {
				return
			}
		}
	}
}

// leaves takes the hand off the list; false if there is work for it after all.
func (h *hand) leaves() bool {
	idle.Lock()
	defer idle.Unlock()
	i := slices.Index(idle.hands, h)
	if i >= 0 {
		idle.hands = slices.Delete(idle.hands, i, i+1)
	}
	return i >= 0
}
