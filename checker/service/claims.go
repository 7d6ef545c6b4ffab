package service

import (
	"cmp"
	"slices"
	"time"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// claim is an answer that tells a client that it holds a lock.
type claim struct {
	*history.Op
	lock string

	// stop is when the client began to release the lock or ended, and otherwise the end of the history.
	stop    time.Duration
	release *history.Op // if that is what stops it
	earlier *history.Op // the client's last release of unknown outcome before the claim
	next    *claim      // of the same holder, by completion
}

// tenant is one incarnation of a client, as a user of one lock.
type tenant struct {
	lock   string
	client int
	life   *history.Life
}

func tenantOf(o *history.Op) tenant { return tenant{o.Input.(ops.Lock).Name, o.ID.Client, o.Life} }

// holds reports whether an operation tells its client that it has the lock.
func holds(o *history.Op) bool {
	out, _ := o.Output.(ops.LockResult)
	return takes(o) && o.Outcome == history.OK && (out.Answer == ops.Granted || out.Answer == ops.Renewed || out.Answer == ops.AlreadyHeld)
}

// claimsOf returns the claims of a history, in the order of their completion.
func claimsOf(h []history.Op) ([]*claim, error) {
	var claims []*claim
	releases := map[tenant][]*history.Op{}
	for _, o := range byInvocation[ops.Lock](h) {
		if err := checkLock(o); err != nil {
			return nil, err
		}
		if in := o.Input.(ops.Lock); in.Kind == ops.Release {
			releases[tenantOf(o)] = append(releases[tenantOf(o)], o)
		} else if holds(o) {
			claims = append(claims, &claim{Op: o, lock: in.Name})
		}
	}
	end, doubtful := lastInstant(h), map[tenant]*history.Op{}
	for _, c := range claims {
		t := tenantOf(c.Op)
		rest := releases[t]
		for ; len(rest) > 0 && overBefore(rest[0], c.Op); rest = rest[1:] {
			if rest[0].Outcome == history.Unknown {
				doubtful[t] = rest[0]
			}
		}
		releases[t], c.earlier = rest, doubtful[t]
		switch {
		case len(rest) > 0:
			c.stop, c.release = rest[0].InvokedAt, rest[0]
		case c.Life != nil && c.Life.Ended:
			c.stop = c.Life.EndedAt
		default:
			c.stop = end
		}
	}
	slices.SortStableFunc(claims, func(a, b *claim) int { return cmp.Compare(a.Returned, b.Returned) })
	link(claims)
	return claims, nil
}

func link(claims []*claim) {
	last := map[tenant]*claim{}
	for _, c := range claims {
		if before := last[tenantOf(c.Op)]; before != nil {
			before.next = c
		}
		last[tenantOf(c.Op)] = c
	}
}

// overBefore reports whether an operation had completed, or its client had given it up, when another began.
func overBefore(o, other *history.Op) bool {
	if o.Outcome != history.Unknown {
		return o.Returned < other.Invoked
	}
	return o.Invoked < other.Invoked && o.ReturnedAt != 0 && o.ReturnedAt <= other.InvokedAt
}

// lastInstant is the latest time that a history shows.
func lastInstant(h []history.Op) (last time.Duration) {
	for i := range h {
		last = max(last, h[i].InvokedAt, h[i].ReturnedAt)
	}
	return last
}

// contended reports whether some lock was granted that another client has asked for too.
func contended(h []history.Op, claims []*claim) bool {
	holder := map[string]int{}
	for _, c := range claims {
		holder[c.lock] = c.ID.Client
	}
	for i := range h {
		if o := &h[i]; takes(o) && o.Outcome != history.Failed {
			if client, held := holder[o.Input.(ops.Lock).Name]; held && client != o.ID.Client {
				return true
			}
		}
	}
	return false
}
