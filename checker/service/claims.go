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

	// alone says that it is a grant which its own process releases, before that asks for the lock again. Two of those are
	// rivals even within one client. Other claims of a client may be shared by its goroutines or threads.
	alone bool
}

// rivals reports whether two claims are of different holders.
func (c *claim) rivals(other *claim) bool {
	return c.ID.Client != other.ID.Client || c.alone && other.alone && c.Life == other.Life && c.Process != other.Process
}

// A user is one process of a tenant.
type user struct {
	tenant
	process int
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
	granted := map[user]*claim{}     // and not yet released
	ends := map[*history.Op]*claim{} // of a release, the claim that is alone
	for _, o := range byInvocation[ops.Lock](h) {
		if err := checkLock(o); err != nil {
			return nil, err
		}
		in, by := o.Input.(ops.Lock), user{tenantOf(o), o.Process}
		switch out, _ := o.Output.(ops.LockResult); {
		case in.Kind == ops.Release:
			releases[by.tenant] = append(releases[by.tenant], o)
			if c := granted[by]; c != nil {
				c.alone, ends[o] = true, c
			}
			delete(granted, by)
		case holds(o):
			c := &claim{Op: o, lock: in.Name}
			claims = append(claims, c)
			if out.Answer == ops.Granted {
				granted[by] = c
			}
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
		for c.alone && len(rest) > 0 && ends[rest[0]] != nil && ends[rest[0]] != c { // it has waited for that one
			rest = rest[1:]
		}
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

// contended reports whether some lock was granted that a rival has asked for too.
func contended(h []history.Op, claims []*claim) bool {
	holder := map[string]*claim{}
	for _, c := range claims {
		if before := holder[c.lock]; before != nil && before.rivals(c) {
			return true
		}
		holder[c.lock] = c
	}
	for i := range h {
		if o := &h[i]; takes(o) && o.Outcome != history.Failed {
			if c := holder[o.Input.(ops.Lock).Name]; c != nil && c.ID.Client != o.ID.Client {
				return true
			}
		}
	}
	return false
}
