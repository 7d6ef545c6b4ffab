// Package lock is the workload of locks. A Go program runs it as a client; ../workload runs it over HTTP.
package lock

import (
	"errors"
	"log"
	"math/rand/v2"
	"os"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// Name is the name of the lock.
const Name = "report"

// A Grant is a lock that has been acquired.
type Grant struct {
	Token   uint64      // for fencing; 0 if the library has none
	Held    func() bool // the library's opinion, without waiting; nil if it has none
	Release func() error
}

// An Acquire takes the lock. It may wait for it, or return nil if it is busy.
type Acquire func() (*Grant, error)

// Run is the main function of a contender. The program's argument is the length of a lease, or "audit".
func Run(acquire Acquire) {
	if os.Args[1] == "audit" {
		Audit(acquire)
		return
	}
	Contend(acquire, os.Args[1])
}

// Contend takes the lock several times. One section in six may outlast a lease, whose length is given as in "5s".
func Contend(acquire Acquire, lease string) {
	length, err := time.ParseDuration(lease)
	if err != nil {
		log.Fatal(err)
	}
	sections := 12
	for attempts := 50; attempts > 0 && sections > 0; attempts-- {
		time.Sleep(rand.N(600 * time.Millisecond))
		longest := 300 * time.Millisecond
		if rand.N(6) == 0 {
			longest = length * 3 / 2
		}
		if grant := take(acquire); grant != nil {
			hold(grant, rand.N(longest))
			release(grant)
			sections--
		}
	}
}

// Audit takes the lock once. If it is busy, the operation fails, so that the audit is repeated.
func Audit(acquire Acquire) {
	grant := take(func() (*Grant, error) {
		grant, err := acquire()
		if grant == nil && err == nil {
			err = guest.Refused(errors.New("the lock is busy"))
		}
		return grant, err
	})
	if grant != nil {
		release(grant)
	}
}

func take(acquire Acquire) (taken *Grant) {
	guest.Do(ops.Lock{Kind: ops.Try, Name: Name}, func() (ops.LockResult, error) {
		grant, err := acquire()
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
	const step = 50 * time.Millisecond
	for ; length > 0 && (grant.Held == nil || grant.Held()); length -= step {
		time.Sleep(step)
	}
}

func release(grant *Grant) {
	guest.Do(ops.Lock{Kind: ops.Release, Name: Name, Token: grant.Token}, func() (ops.LockResult, error) {
		return ops.LockResult{Answer: ops.Released}, grant.Release()
	})
}
