// Package safety holds the rules that the checkers of histories share with the invariants of our protocols.
// A checker applies them to what clients saw, and an invariant to what servers did.
package safety

// Grows reports whether a token or an id may be issued after another.
func Grows[T ~int64 | ~uint64](before, next T) bool { return next > before }

// Stale reports whether a resource must reject a write, given the largest token that it has accepted. An equal
// token is fine: a holder may write many times.
func Stale(token, accepted uint64) bool { return token < accepted }

// Opponent returns one of the parties whose decision about a transaction contradicts a new one.
func Opponent[P any](commits bool, committed, aborted []P) (p P, found bool) {
	opponents := committed
	if commits {
		opponents = aborted
	}
	if len(opponents) == 0 {
		return p, false
	}
	return opponents[0], true
}

// Unsettled returns a participant that keeps a transaction from being all or nothing: its part is not applied
// although the transaction committed, or is applied although it did not.
func Unsettled[P any](committed bool, participants []P, applied func(P) bool) (p P, found bool) {
	for _, p := range participants {
		if applied(p) != committed {
			return p, true
		}
	}
	return p, false
}
