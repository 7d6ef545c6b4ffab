package main

import (
	"fmt"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["leases"] = leases
	roles["fenced"] = fenced
	roles["tenant"] = func([]string) { pace(rent) }
	roles["audit-leases"] = auditLeases
}

const term = time.Second

// leases grants a lock for one term, with a fencing token. After a restart it waits for a whole term.
func leases([]string) {
	var token uint64
	var until time.Time
	load(&token)
	if token > 0 && !has("forgets-lease") {
		until = time.Now().Add(term)
		markAbandoned("never-expires", fmt.Sprint(until.UnixNano()))
	}
	listen(func(r []string) []string {
		switch {
		case r[0] == "give" && number(r[1]) == token:
			markFinished("never-expires", fmt.Sprint(until.UnixNano()))
			until = time.Time{}
		case r[0] == "take" && (until.IsZero() || time.Now().After(until) && !has("never-expires")):
			token++
			save(token)
			until = time.Now().Add(term)
			markAbandoned("never-expires", fmt.Sprint(until.UnixNano()))
			return []string{fmt.Sprint(token)}
		}
		return nil
	})
}

// fenced is the guarded resource. It rejects a token below the last one.
func fenced([]string) {
	var accepted []string
	load(&accepted)
	listen(func(r []string) []string {
		switch n := len(accepted); {
		case r[0] == "list":
			return accepted
		case n > 0 && number(r[1]) < number(accepted[n-1]) && !has("no-fence"):
			return nil
		}
		accepted = append(accepted, r[1])
		save(accepted)
		if n := len(accepted); n > 1 && number(r[1]) < number(accepted[n-2]) {
			markDamage()
		}
		return []string{"accepted"}
	})
}

// rent takes the lease and writes. It stops waiting for the write before the lease can end.
func rent() {
	ending := time.After(term * 9 / 10)
	got, _ := guest.Do(ops.Lock{Kind: ops.Try}, func() (ops.LockResult, error) {
		reply, err := call("leases", "take")
		if len(reply) == 0 {
			return ops.LockResult{Answer: ops.Busy}, err
		}
		return ops.LockResult{Answer: ops.Granted, Token: number(reply[0])}, nil
	})
	if got.Answer != ops.Granted {
		return
	}
	written := make(chan struct{})
	go func() {
		defer close(written)
		_, _ = guest.Do(ops.FencedWrite{Token: got.Token}, func() (bool, error) {
			reply, err := call("fenced", "write", fmt.Sprint(got.Token))
			return len(reply) > 0, err
		})
	}()
	select {
	case <-written:
	case <-ending:
	}
	_, _ = guest.Do(ops.Lock{Kind: ops.Release, Token: got.Token}, func() (ops.LockResult, error) {
		_, err := call("leases", "give", fmt.Sprint(got.Token))
		return ops.LockResult{Answer: ops.Released}, err
	})
	<-written
}

// auditLeases takes the lease once more, and reads the tokens of the accepted writes.
func auditLeases([]string) {
	rent()
	_, _ = guest.Do(ops.AcceptedTokens{}, func() (tokens []uint64, err error) {
		reply, err := call("fenced", "list")
		for _, token := range reply {
			tokens = append(tokens, number(token))
		}
		return tokens, err
	})
}
