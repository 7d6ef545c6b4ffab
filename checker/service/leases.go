package service

import (
	"cmp"
	"fmt"

	"distsim/checker"
	"distsim/internal/advice"
	"distsim/internal/check/safety"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Fencing checks the tokens of ops.Lock and ops.FencedWrite. It needs no audit.
//
// The property tokens-increase is Violated if a lock is granted twice with one token, or with a smaller one than
// a grant that had completed. ops.AlreadyHeld and ops.Renewed may repeat the client's own token, and no other.
// A token of 0 means that there is none.
//
// The property no-stale-write is Violated if a resource accepts a write after one with a larger token. If the two were
// concurrent, or one timed out, only ops.AcceptedTokens shows that. Equal writes with a Value are retries of one.
// A history without writes has no result for it.
func Fencing(h []history.Op) ([]checker.Result, error) {
	results, err := fencing(h)
	if err != nil || len(results) > 0 {
		return results, err
	}
	found := unused[ops.Lock](h)
	for _, o := range byReturn[ops.Lock](h) {
		if out, _ := o.Output.(ops.LockResult); out.Answer == ops.Granted {
			found = advised(func(who advice.Audience) string {
				return "nothing to check, because no grant has a token; " + advice.ReturnToken.With(who, named(o))
			})
			break
		}
	}
	return []checker.Result{result(tokensIncrease, 0, cmp.Or(found, vacuousUnless(false)))}, nil
}

// Leases is [Fencing], and also checks that no lock stays held for ever. It needs an audit that tries to take every
// lock. The property lock-available is Stalled if no operation of an audit could take one. Tokens are optional.
//
// It does not check that a lock excludes anybody: add [ExclusiveFor] or [OneHolder].
func Leases(h []history.Op) ([]checker.Result, error) {
	results, err := fencing(h)
	if err != nil {
		return nil, err
	}
	return append(results, available(h)), nil
}

const tokensIncrease = "tokens-increase"

// fencing has a result for each property of which the history has evidence.
func fencing(h []history.Op) (results []checker.Result, err error) {
	var grants, writes []*history.Op
	for _, o := range byReturn[any](h) {
		switch o.Input.(type) {
		case ops.Lock:
			if err := checkLock(o); err != nil {
				return nil, err
			}
			if holds(o) && o.Output.(ops.LockResult).Token != 0 {
				grants = append(grants, o)
			}
		case ops.FencedWrite, ops.AcceptedTokens:
			if err := checkWrite(o); err != nil {
				return nil, err
			}
			writes = append(writes, o)
		}
	}
	if len(grants) > 0 {
		results = append(results, wrongTokens(grants).results(tokensIncrease, len(grants))...)
	}
	if len(writes) > 0 {
		r := result("no-stale-write", len(writes), staleWrite(writes, firstAttempts(h)))
		r.Witnessed = !r.Vacuous // the tokens are in the requests, which no falsification changes
		results = append(results, r)
	}
	return results, nil
}

func checkLock(o *history.Op) error {
	switch out, ok := o.Output.(ops.LockResult); {
	case !takes(o) || o.Outcome != history.OK:
	case !ok:
		return wrongOutput(o, "an ops.LockResult")
	case out.Answer == 0:
		return misused(o, "returned an ops.LockResult without an Answer; want ops.Granted or ops.Busy, for example")
	}
	return nil
}

func checkWrite(o *history.Op) error {
	if _, ok := o.Output.([]uint64); !ok && isRead(o) {
		return wrongOutput(o, "a []uint64 with the token of each accepted write, in order")
	}
	if _, ok := o.Output.(bool); !ok && !isRead(o) {
		return wrongOutput(o, "a bool that says whether the write was accepted")
	}
	return nil
}

// takes reports whether an operation asks for a lock.
func takes(o *history.Op) bool {
	in, ok := o.Input.(ops.Lock)
	return ok && in.Kind != ops.Release && in.Kind != ops.Inspect
}

// wrongTokens searches the answers that tell a client its token.
func wrongTokens(answers []*history.Op) (found findings) {
	type grant struct {
		lock  string
		token uint64
	}
	isNew := func(o *history.Op) bool { return o.Output.(ops.LockResult).Answer == ops.Granted }
	known, tokens, compared := make(map[grant]*history.Op, len(answers)), newTimeline[string](cmp.Less[uint64]), false
	for _, o := range answers {
		g := grant{o.Input.(ops.Lock).Name, o.Output.(ops.LockResult).Token}
		other := known[g]
		if other != nil && (other.ID.Client != o.ID.Client || isNew(o) && (isNew(other) || other.Returned < o.Invoked)) {
			text := fmt.Sprintf("%s is granted twice with token %d; %s got it, and so did %s", lockName(g.lock), g.token, named(other), named(o))
			found.add(violated("repeated token", text, o, other))
			continue
		}
		if other == nil || isNew(o) {
			known[g] = o
		}
		before, ok := tokens.add(g.lock, seen[uint64]{g.token, o})
		if ok && safety.Stale(g.token, before.value) {
			text := fmt.Sprintf("%s is granted with token %d after token %d; %s began after %s had completed", lockName(g.lock), g.token, before.value, named(o), named(before.op))
			found.add(violated("falling token", text, o, before.op))
		}
		compared = compared || ok
	}
	found.or(vacuousUnless(compared))
	return found
}

// firstAttempts has, for each write with a Value, the first attempt that the resource may have accepted.
func firstAttempts(h []history.Op) map[ops.FencedWrite]*history.Op {
	first := map[ops.FencedWrite]*history.Op{}
	for _, o := range byInvocation[ops.FencedWrite](h) {
		possible := o.Outcome == history.Unknown || o.Outcome == history.OK && o.Output == true
		if w := o.Input.(ops.FencedWrite); w.Value != "" && possible && first[w] == nil {
			first[w] = o
		}
	}
	return first
}

// staleWrite searches writes, and reads of their tokens.
func staleWrite(all []*history.Op, first map[ops.FencedWrite]*history.Op) *finding {
	tokens := newTimeline[ops.AcceptedTokens](cmp.Less[uint64])
	for _, o := range all {
		w, ok := o.Input.(ops.FencedWrite)
		if !ok {
			if f := staleInLog(o); f != nil {
				return f
			}
		}
		if !ok || !o.Output.(bool) {
			continue
		}
		resource, began := ops.AcceptedTokens{Lock: w.Lock, Resource: w.Resource}, cmp.Or(first[w], o)
		before, ok := tokens.before(resource, began)
		if ok && safety.Stale(w.Token, before.value) {
			return violated("stale write", fmt.Sprintf(acceptedAfter+"%s began after %s had completed", w.Token, before.value, named(began), named(before.op)), o, before.op, began)
		}
		tokens.add(resource, seen[uint64]{w.Token, o})
	}
	return vacuousUnless(severalTokens(all))
}

// severalTokens reports whether some resource has answered writes with different tokens, or lists such.
func severalTokens(all []*history.Op) bool {
	last := map[ops.AcceptedTokens]uint64{}
	for _, o := range all {
		switch in := o.Input.(type) {
		case ops.FencedWrite:
			resource := ops.AcceptedTokens{Lock: in.Lock, Resource: in.Resource}
			if token, ok := last[resource]; ok && token != in.Token {
				return true
			}
			last[resource] = in.Token
		case ops.AcceptedTokens:
			if listed := o.Output.([]uint64); len(listed) > 0 && listed[0] != listed[len(listed)-1] {
				return true
			}
		}
	}
	return false
}

const acceptedAfter = "a write with token %d is accepted after one with token %d; "

func staleInLog(read *history.Op) *finding {
	tokens := read.Output.([]uint64)
	for i := 1; i < len(tokens); i++ {
		if safety.Stale(tokens[i], tokens[i-1]) {
			return violated("stale write", fmt.Sprintf(acceptedAfter+"%s lists them in that order", tokens[i], tokens[i-1], named(read)), read)
		}
	}
	return nil
}

func lockName(name string) string {
	if name == "" {
		return "the lock"
	}
	return "lock " + name
}
