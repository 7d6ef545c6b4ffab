package histories

import (
	"math/rand/v2"
	"slices"

	"distsim/sim/history"
)

// Interleave returns a history of n operations by concurrent clients. draw gives each its input, and apply
// makes it take effect at one instant and returns its output. One in ten fails, and is not applied. One in ten
// has an unknown outcome, and is applied at any later time or never.
func Interleave(rng *rand.Rand, clients, n int, draw func(history.ID) any, apply func(history.Op) any) []history.Op {
	h := make([]history.Op, 0, n)
	count, retired := make([]int, clients), make([]int, clients)
	busy, applied := map[int]*history.Op{}, map[int]bool{}
	var doubted []history.Op
	for now := uint64(1); len(h) < n || len(busy) > 0; now++ {
		c := rng.IntN(clients)
		switch o := busy[c]; {
		case len(doubted) > 0 && rng.IntN(8) == 0:
			i := rng.IntN(len(doubted))
			if rng.IntN(2) == 0 {
				apply(doubted[i])
			}
			doubted = slices.Delete(doubted, i, i+1)
		case o == nil && len(h) < n:
			count[c]++
			id := history.ID{Client: c + 1, N: count[c]}
			h = append(h, history.Op{ID: id, Process: retired[c]*clients + c, Input: draw(id), Outcome: outcome(rng), Invoked: now})
			if o = &h[len(h)-1]; o.Outcome == history.Unknown {
				doubted, retired[c] = append(doubted, *o), retired[c]+1
			} else {
				busy[c], applied[c] = o, false
			}
		case o == nil:
		case o.Outcome == history.OK && !applied[c]:
			o.Output, applied[c] = apply(*o), true
		default:
			o.Returned = now
			delete(busy, c)
		}
	}
	return h
}

func outcome(rng *rand.Rand) history.Outcome {
	return [...]history.Outcome{history.Unknown, history.Failed, history.OK}[min(rng.IntN(10), 2)]
}

// Then adds an operation of a new client that succeeds after all others.
func Then(h []history.Op, in any, apply func(history.Op) any) []history.Op {
	var client int
	var now uint64
	for _, o := range h {
		client, now = max(client, o.ID.Client, o.Process), max(now, o.Invoked, o.Returned)
	}
	o := Done(client+1, 1, now+1, now+2, in, nil)
	o.Output = apply(o)
	return append(h, o)
}
