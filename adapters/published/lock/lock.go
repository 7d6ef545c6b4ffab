// Package lock is the workload of locks. A Go program runs it as a client; ../workload runs it over HTTP.
package lock

import (
	"cmp"
	"errors"
	"log"
	"math/rand/v2"
	"os"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// A Grant is a lock that has been acquired.
type Grant struct {
	Token   uint64        // for fencing; 0 if the library has none
	Held    func() bool   // the library's opinion, without waiting; nil if it has none
	Poll    time.Duration // between two calls of Held; 0 means 50ms
	Release func() error
}

// An Acquire takes a lock. It may wait for it, or return nil if it is busy.
type Acquire func(name string) (*Grant, error)

// Run is the main function of a contender. The program's arguments are the length of the longest section and the name
// of a lock, or "audit" and the names of all locks.
func Run(acquire Acquire) {
	if os.Args[1] != "audit" {
		Contend(acquire, os.Args[2], os.Args[1])
		return
	}
	for _, name := range os.Args[2:] {
		Audit(acquire, name)
	}
}

// Contend takes a lock several times. One section in six may last for up to a length that is given as in "5s".
func Contend(acquire Acquire, name, longSection string) {
	length := parseLength(longSection)
	sections := 12
	for attempts := 50; attempts > 0 && sections > 0; attempts-- {
		time.Sleep(rand.N(600 * time.Millisecond))
		longest := 300 * time.Millisecond
		if rand.N(6) == 0 {
			longest = length
		}
		if grant := take(acquire, name); grant != nil {
			hold(grant, rand.N(longest))
			release(grant, name)
			sections--
		}
	}
}

// Lead keeps a lock for as long as it can during a term, such as "20s". So faults fall on the renewals of its lease.
func Lead(acquire Acquire, name, term string) {
	for end := time.Now().Add(parseLength(term)); time.Now().Before(end); {
		if grant := take(acquire, name); grant != nil {
			hold(grant, time.Until(end))
			release(grant, name)
		}
		time.Sleep(rand.N(600 * time.Millisecond))
	}
}

func parseLength(text string) time.Duration {
	length, err := time.ParseDuration(text)
	if err != nil {
		log.Fatal(err)
	}
	return length
}

// Audit takes a lock once. If it is busy, the operation fails, so that the audit is repeated.
func Audit(acquire Acquire, name string) {
	grant := take(func(name string) (*Grant, error) {
		grant, err := acquire(name)
		if grant == nil && err == nil {
			err = guest.Refused(errors.New("the lock is busy"))
		}
		return grant, err
	}, name)
	if grant != nil {
		release(grant, name)
	}
}

func take(acquire Acquire, name string) (taken *Grant) {
	guest.Do(ops.Lock{Kind: ops.Try, Name: name}, func() (ops.LockResult, error) {
		grant, err := acquire(name)
		if grant == nil || err != nil {
			return ops.LockResult{Answer: ops.Busy}, err
		}
		taken = grant
		return ops.LockResult{Answer: ops.Granted, Token: grant.Token}, nil
	})
	return taken
}

// hold works for so long, or until the library says that the lock is lost.
func hold(grant *Grant, length time.Duration) {
	step := cmp.Or(grant.Poll, 50*time.Millisecond)
	for ; length > 0 && (grant.Held == nil || grant.Held()); length -= step {
		time.Sleep(step)
	}
}

func release(grant *Grant, name string) {
	guest.Do(ops.Lock{Kind: ops.Release, Name: name, Token: grant.Token}, func() (ops.LockResult, error) {
		return ops.LockResult{Answer: ops.Released}, grant.Release()
	})
}
