// Package falsified marks the histories that package witness makes up, so that a checker can give them less time.
// To refute a history can take far longer than to find its order.
package falsified

import "distsim/sim/history"

const note = "falsified"

// The steps that the search of a falsified history may take.
const (
	leastSteps        = 10_000
	stepsPerOperation = 20
)

// Mark marks each successful operation, since a Judge may pass on only some.
func Mark(h []history.Op) {
	for i := range h {
		if h[i].Outcome == history.OK {
			h[i].Note = note
		}
	}
}

// Is reports whether a history, or a part of one, has been marked.
func Is(h []history.Op) bool {
	for i := range h {
		if h[i].Outcome == history.OK {
			return h[i].Note == note
		}
	}
	return false
}

// Budget is the number of steps for a history that would otherwise get the usual number.
func Budget(h []history.Op, usual int64) int64 {
	if Is(h) {
		return leastSteps + stepsPerOperation*int64(len(h))
	}
	return usual
}
