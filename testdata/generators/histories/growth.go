package histories

import (
	"math/rand/v2"
	"runtime"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Recorded is a random history as Jepsen records them: after a timeout, a client continues under a
// new number.
func Recorded(s Shape, seed uint64) []history.Op {
	h := Random(s, rand.New(rand.NewPCG(seed, 1)).IntN)
	for i := range h {
		h[i].ID.Client = h[i].Process
	}
	return h
}

// MakeStale changes the answer of the first answered get from an index on, to the value that an
// earlier put wrote to its key: the last one if back is 1. If there is none, the get finds nothing.
func MakeStale(h []history.Op, from, back int) {
	for get := from; get < len(h); get++ {
		in := h[get].Input.(ops.Op)
		if in.Kind != ops.Get || h[get].Outcome != history.OK {
			continue
		}
		h[get].Output = Nil()
		for i := get - 1; i >= 0 && back > 0; i-- {
			if put := h[i].Input.(ops.Op); put.Kind == ops.Put && put.Key == in.Key {
				if back--; back == 0 {
					h[get].Output = Saw(put.Value)
				}
			}
		}
		return
	}
}

// Allocated is how many bytes the process allocates while f runs.
func Allocated(f func()) int64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int64(after.TotalAlloc - before.TotalAlloc)
}
