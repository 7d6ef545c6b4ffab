package service

import (
	"cmp"
	"fmt"

	"distsim/checker"
	"distsim/internal/safety"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Fencing checks the tokens of ops.Lock and ops.FencedWrite. It needs no audit.
//
// The property tokens-increase is Violated if a lock is granted twice with one token, or with a smaller one than
// a grant that had completed. A token of 0 means that there is none. The property no-stale-write is Violated if a
// resource accepts a write after one with a larger token. If the two were concurrent, or one timed out, only
// ops.AcceptedTokens shows that. A history without writes has no result for it.
func Fencing(h []history.Op) ([]checker.Result, error) {
	results, err := fencing(h)
	if err != nil || len(results) > 0 {
		return results, err
	}
	found := unused[ops.Lock](h)
	for _, o := range byReturn[ops.Lock](h) {
		if out, _ := o.Output.(ops.LockResult); out.Answer == ops.Granted {
			found = undecided("nothing to check, because no grant has a token; set the Token of ops.LockResult in %s", named(o))
			break
		}
	}
	return []checker.Result{result(tokensIncrease, 0, found)}, nil
}

// Leases is [Fencing], and also checks that no lock stays held for ever. It needs an audit that tries to take every
// lock. The property lock-available is Stalled if no operation of an audit could take one. Tokens are optional.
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
			out, ok := o.Output.(ops.LockResult)
			if !ok && takes(o) {
				return nil, wrongOutput(o, "an ops.LockResult")
			}
			if takes(o) && out.Answer == 0 {
				return nil, misused(o, "returned an ops.LockResult without an Answer; want ops.Granted or ops.Busy, for example")
			}
			if takes(o) && out.Answer == ops.Granted && out.Token != 0 {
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
		results = append(results, result(tokensIncrease, len(grants), wrongToken(grants)))
	}
	if len(writes) > 0 {
		results = append(results, result("no-stale-write", len(writes), staleWrite(writes)))
	}
	return results, nil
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

func wrongToken(grants []*history.Op) *finding {
	type grant struct {
		lock  string
		token uint64
	}
	first, tokens := make(map[grant]*history.Op, len(grants)), newTimeline[string](cmp.Less[uint64])
	for _, o := range grants {
		g := grant{o.Input.(ops.Lock).Name, o.Output.(ops.LockResult).Token}
		if other := first[g]; other != nil {
			return violated("repeated token", fmt.Sprintf("%s is granted twice with token %d; %s got it, and so did %s", lockName(g.lock), g.token, named(other), named(o)), o, other)
		}
		first[g] = o
		if before, ok := tokens.add(g.lock, seen[uint64]{g.token, o}); ok && !safety.Grows(before.value, g.token) {
			text := fmt.Sprintf("%s is granted with token %d after token %d; %s began after %s had completed", lockName(g.lock), g.token, before.value, named(o), named(before.op))
			return violated("falling token", text, o, before.op)
		}
	}
	return nil
}

// staleWrite searches writes, and reads of their tokens.
func staleWrite(all []*history.Op) *finding {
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
		before, ok := tokens.add(ops.AcceptedTokens{Lock: w.Lock, Resource: w.Resource}, seen[uint64]{w.Token, o})
		if ok && safety.Stale(w.Token, before.value) {
			return violated("stale write", fmt.Sprintf(acceptedAfter+"%s began after %s had completed", w.Token, before.value, named(o), named(before.op)), o, before.op)
		}
	}
	return nil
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
