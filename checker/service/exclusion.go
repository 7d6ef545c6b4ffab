package service

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/text/phrase"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// ExclusiveFor checks a lock service whose leases last at least so long, such as SET NX PX. It needs no tokens and no audit.
// If the clock of a server may run fast or jump ahead, pass the shortest true time for which a lease lasts.
//
// A lease counts from the beginning of the ops.Lock that returned ops.Granted or ops.Renewed. It ends early when its
// client begins an ops.Release, or ends. The property exclusive-leases is Violated if the leases of two clients overlap,
// whenever the service has handled their requests. What a client does after its lease is left to [OneHolder].
//
// Two goroutines or threads of one client count as two clients if each is granted the lock and releases it itself.
func ExclusiveFor(lease time.Duration) func([]history.Op) ([]checker.Result, error) {
	if lease <= 0 {
		return invalid("service.ExclusiveFor(%v) is invalid; want the length of a lease, or service.OneHolder for a lock without one", lease)
	}
	return exclusion("exclusive-leases", func(claims []*claim) findings { return doubleGrants(claims, lease) })
}

// OneHolder checks that two clients do not both believe that they hold a lock, or that they lead. It fits any lock, also one
// that ends with a session, and needs no tokens and no audit.
//
// A client believes that from an ops.Lock that returns ops.Granted, ops.Renewed or ops.AlreadyHeld until it begins an
// ops.Release, or ends. So it must record a release whenever it stops relying on the lock, even if it sends nothing.
//
// The property one-holder is Violated if a client goes on for longer than the tolerance after another has got the lock.
// The tolerance is the time that a holder may need to notice that it is deposed, including the drift of clocks. A holder
// also gets back all the time for which faults have paused or delayed it since it last asked for the lock successfully.
// Goroutines and threads count as in [ExclusiveFor].
func OneHolder(tolerance time.Duration) func([]history.Op) ([]checker.Result, error) {
	if tolerance < 0 {
		return invalid("service.OneHolder(%v) is invalid; want a tolerance of 0 or more", tolerance)
	}
	return exclusion("one-holder", func(claims []*claim) findings { return twoHolders(claims, tolerance) })
}

func exclusion(property string, search func([]*claim) findings) func([]history.Op) ([]checker.Result, error) {
	return func(h []history.Op) ([]checker.Result, error) {
		claims, err := claimsOf(h)
		if err != nil {
			return nil, err
		}
		var found findings
		found.add(unused[ops.Lock](h))
		if len(found) == 0 {
			found = search(claims)
		}
		found.or(vacuousUnless(contended(h, claims)))
		return found.results(property, len(claims)), nil
	}
}

// doubleGrants finds two claims of which neither can have expired before the service made the other.
func doubleGrants(claims []*claim, lease time.Duration) (found findings) {
	const anomaly = "double grant"
	inForce := map[string][]*claim{}
	for _, c := range claims {
		live := slices.DeleteFunc(inForce[c.lock], func(x *claim) bool { return x.expiry(lease) <= c.ReturnedAt })
		for _, other := range slices.Backward(live) {
			if fact := c.factWith(other, anomaly); c.rivals(other) && other.ReturnedAt < c.expiry(lease) && !found.has(anomaly, fact) {
				holders := "two clients"
				if c.ID.Client == other.ID.Client {
					holders = "two processes of one client"
				}
				text := fmt.Sprintf("%s is granted to %s at once; %s got it at %s, but %s had asked for a lease of %v at %s, got it, and not released it%s",
					lockName(c.lock), holders, named(c.Op), phrase.Seconds(c.ReturnedAt), named(other.Op), lease, phrase.Seconds(other.InvokedAt), other.lateRelease())
				found.add(violated(anomaly, text, c.Op, other.Op, other.earlier).about(fact))
			}
		}
		inForce[c.lock] = append(live, c)
	}
	return found
}

// factWith narrows an anomaly of two claims.
func (c *claim) factWith(other *claim, anomaly string) string {
	if c.ID.Client != other.ID.Client {
		return anomaly + " across clients"
	}
	return anomaly + " within one client"
}

// expiry is the earliest time at which the service may give the lock to another client.
func (c *claim) expiry(lease time.Duration) time.Duration {
	if c.Output.(ops.LockResult).Answer == ops.AlreadyHeld { // it says nothing about how long
		lease = 0
	}
	end := c.InvokedAt + min(lease, forever-c.InvokedAt)
	if c.release != nil || c.Life != nil && c.Life.Ended {
		return min(end, c.stop)
	}
	return end
}

const forever = time.Duration(1<<63 - 1)

// lateRelease names a possible cause of losing the lock, as the end of a sentence.
func (c *claim) lateRelease() string {
	if c.earlier == nil {
		return ""
	}
	return fmt.Sprintf("; its earlier %s has an unknown outcome, and may have arrived late", named(c.earlier))
}

// twoHolders compares each claim with the latest one of each rival.
func twoHolders(claims []*claim, tolerance time.Duration) (found findings) {
	latest := map[string][]*claim{}
	for _, c := range claims {
		others := slices.DeleteFunc(latest[c.lock], func(x *claim) bool { return !x.rivals(c) || x.stop <= c.ReturnedAt })
		for _, old := range others {
			found.add(cmp.Or(old.deposedBy(c, tolerance), old.sharesWith(c, tolerance)))
		}
		latest[c.lock] = append(others, c)
	}
	return found
}

// deposedBy finds that a client goes on, although the service has certainly given the lock to another.
func (c *claim) deposedBy(rival *claim, tolerance time.Duration) *finding {
	if c.Returned >= rival.Invoked { // the rival's answer may be the older one
		return nil
	}
	until := c.stop
	if c.next != nil {
		until = min(until, c.next.ReturnedAt)
	}
	return c.overstay(rival, until, tolerance, c)
}

// sharesWith finds that two clients both go on, whichever of them is deposed.
func (c *claim) sharesWith(rival *claim, tolerance time.Duration) *finding {
	return c.overstay(rival, min(c.stop, rival.stop), tolerance, c, rival)
}

// overstay finds that too much time passes from a rival's answer until an instant, even without the pauses of some clients.
func (c *claim) overstay(rival *claim, until, tolerance time.Duration, excused ...*claim) *finding {
	length := until - rival.ReturnedAt
	if length <= tolerance {
		return nil
	}
	var paused time.Duration
	for _, x := range excused {
		paused += x.Life.Paused(history.Span{From: x.InvokedAt, To: until})
	}
	if length-paused <= tolerance {
		return nil
	}
	allowed := fmt.Sprintf("the tolerance is %v", tolerance)
	if paused > 0 {
		allowed += " plus pauses of " + phrase.Seconds(paused)
	}
	const anomaly = "two holders"
	fact, holder := c.factWith(rival, anomaly), "client"
	if c.ID.Client == rival.ID.Client {
		holder = "process"
	}
	text := fmt.Sprintf("%s got %s at %s, but the %s that had got it with %s began no release before %s; that is %s later, and %s%s",
		named(rival.Op), lockName(c.lock), phrase.Seconds(rival.ReturnedAt), holder, named(c.Op), phrase.Seconds(until), phrase.Seconds(length), allowed, c.lateRelease())
	return violated(anomaly, text, rival.Op, c.Op, c.earlier).about(fact)
}
