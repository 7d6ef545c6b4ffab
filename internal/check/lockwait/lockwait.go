// Package lockwait finds a client that waits for a lock which nobody holds.
//
// For example, a client finds a lock taken, and then subscribes to its release. If the release comes in between, the client
// sleeps until its timeout. No lock is granted twice and none is stuck, so the checkers of locks pass.
package lockwait

import (
	"cmp"
	"math"
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/recovery"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// least is the shortest wait that counts. Many clients poll for a lock, at intervals of up to a second.
const least = 2 * time.Second

const forever = time.Duration(math.MaxInt64)

// A Wait is a time in which an acquire has not returned, although its lock was free and no fault was active.
type Wait struct {
	Acquire, Release *history.Op
	Length           time.Duration
}

// Longest searches a history, given the times of its faults.
func Longest(h []history.Op, faults []recovery.Episode) (longest Wait, found bool) {
	for i := range h {
		acquire := &h[i]
		in, _ := acquire.Input.(ops.Lock)
		if in.Kind != ops.Acquire || acquire.ReturnedAt-acquire.InvokedAt < least {
			continue
		}
		for _, free := range freeTimes(h, acquire, faults) {
			length := undisturbed(acquire, max(free.release.ReturnedAt, acquire.InvokedAt), min(free.until, acquire.ReturnedAt), faults)
			if length > longest.Length {
				longest = Wait{acquire, free.release, length}
			}
		}
	}
	return longest, longest.Length >= least
}

// A freeTime begins when the holder of a lock has released it.
type freeTime struct {
	release *history.Op
	until   time.Duration
}

// freeTimes lists those of the lock that a client waits for. Each ends with the next grant, or when another attempt begins
// whose outcome is unknown. Such an attempt from the holder's own time may have queued, and leaves no free time.
func freeTimes(h []history.Op, waiter *history.Op, faults []recovery.Episode) (all []freeTime) {
	var answered, unknown []*history.Op
	for i := range h {
		o := &h[i]
		switch in, ok := o.Input.(ops.Lock); {
		case !ok || in.Name != waiter.Input.(ops.Lock).Name:
		case holds(o) || answer(o) == ops.Released:
			answered = append(answered, o)
		case o != waiter && o.Outcome == history.Unknown && (in.Kind == ops.Acquire || in.Kind == ops.Try):
			unknown = append(unknown, o)
		}
	}
	slices.SortFunc(answered, func(a, b *history.Op) int { return cmp.Compare(a.Returned, b.Returned) })
	for i := 1; i < len(answered); i++ {
		grant, release := answered[i-1], answered[i]
		if !holds(grant) || holds(release) || grant.ID.Client != release.ID.Client || release.Invoked < grant.Returned {
			continue
		}
		free := freeTime{release, forever}
		if next := slices.IndexFunc(answered[i:], holds); next >= 0 {
			free.until = answered[i+next].ReturnedAt
		}
		for _, o := range unknown {
			if lastArrival(o, faults) >= grant.InvokedAt {
				free.until = min(free.until, o.InvokedAt)
			}
		}
		all = append(all, free)
	}
	return all
}

// lastArrival is until when the request of an operation that was given up may arrive, as a fault may have held it.
func lastArrival(o *history.Op, faults []recovery.Episode) time.Duration {
	givenUp := cmp.Or(o.ReturnedAt, forever)
	last := givenUp
	for _, f := range faults {
		if time.Duration(f.From) <= givenUp {
			last = max(last, time.Duration(f.To))
		}
	}
	return last
}

func answer(o *history.Op) ops.LockAnswer {
	if out, ok := o.Output.(ops.LockResult); ok && o.Outcome == history.OK {
		return out.Answer
	}
	return 0
}

func holds(o *history.Op) bool {
	return answer(o) == ops.Granted || answer(o) == ops.Renewed || answer(o) == ops.AlreadyHeld
}

// undisturbed is how much of a time follows the last fault in it. It is 0 if the acquire has met a fault that can lose
// something, since a timeout or a backoff may then take any time.
func undisturbed(acquire *history.Op, from, until time.Duration, faults []recovery.Episode) time.Duration {
	for _, f := range faults {
		switch {
		case time.Duration(f.To) < acquire.InvokedAt || time.Duration(f.From) > until:
		case faultkind.Is(f.Kinds[0], faultkind.OnlyDelays):
			from = max(from, time.Duration(f.To))
		default:
			return 0
		}
	}
	return max(until-from, 0)
}
