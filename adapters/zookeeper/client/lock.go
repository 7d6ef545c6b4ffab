package main

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/go-zookeeper/zk"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

const (
	lockName = "lock"
	lockPath = "/" + lockName

	lockWait = 4 * time.Second
	workStep = 300 * time.Millisecond
)

var acquireLock = ops.Lock{Kind: ops.Acquire, Name: lockName, Wait: lockWait}

// lock takes the lock again and again, and writes to the store while it holds it. The end of the session releases it.
func lock() {
	inSessions(func(s *session) {
		grant, err := guest.Do(acquireLock, s.acquire)
		if err != nil || grant.Answer != ops.Granted {
			return
		}
		fmt.Println("now holder, with token", grant.Token)
		s.hold(grant.Token)
		fmt.Println("now idle")
		s.release(grant.Token)
	})
}

// auditLock takes the lock through every member, and asks the store what it has accepted.
func auditLock() {
	for _, host := range members {
		var s *session
		grant, err := guest.Do(acquireLock, func() (_ ops.LockResult, err error) {
			s, err = open(host)
			if err != nil {
				return ops.LockResult{}, guest.Refused(err)
			}
			return s.acquire()
		})
		if err == nil && grant.Answer == ops.Granted {
			s.release(grant.Token)
		}
		if s != nil {
			s.Close()
		}
	}
	guest.Do(ops.AcceptedTokens{Lock: lockName}, acceptedTokens)
}

// acquire is the lock of "ZooKeeper Recipes": create an ephemeral, sequential node, and wait until none is before it.
// The token is its sequence number, counted from 1.
func (s *session) acquire() (ops.LockResult, error) {
	deadline := time.After(lockWait)
	own, err := s.Create(lockPath+"/", nil, zk.FlagEphemeral|zk.FlagSequence, anyone)
	if err != nil {
		return ops.LockResult{}, err
	}
	for {
		changed, err := s.watchPredecessor(path.Base(own))
		if err != nil {
			return ops.LockResult{}, err
		}
		if changed == nil {
			n, err := strconv.ParseUint(sequence(own), 10, 64)
			return ops.LockResult{Answer: ops.Granted, Token: n + 1}, err
		}
		select {
		case <-changed:
		case <-s.lost:
			return ops.LockResult{}, zk.ErrConnectionClosed
		case <-deadline:
			return ops.LockResult{Answer: ops.TimedOut}, nil
		}
	}
}

// watchPredecessor returns a watch on the node before this one, or nil if there is none.
func (s *session) watchPredecessor(name string) (<-chan zk.Event, error) {
	for {
		queue, _, err := s.Children(lockPath)
		if err != nil {
			return nil, err
		}
		slices.Sort(queue)
		place := slices.Index(queue, name)
		if place < 0 {
			return nil, zk.ErrSessionExpired
		}
		if place == 0 || !*wait {
			return nil, nil
		}
		_, _, changed, err := s.GetW(lockPath + "/" + queue[place-1])
		if err != zk.ErrNoNode {
			return changed, err
		}
	}
}

// hold is the critical section. The session can expire between the check of the connection and the write.
func (s *session) hold(token uint64) {
	for range *section / workStep {
		if *heed && !s.connected() {
			return
		}
		time.Sleep(workStep)
		guest.Do(ops.FencedWrite{Lock: lockName, Token: token}, func() (bool, error) { return write(token) })
	}
}

func (s *session) release(token uint64) {
	guest.Do(ops.Lock{Kind: ops.Release, Name: lockName, Token: token}, func() (ops.LockResult, error) {
		err := s.Delete(fmt.Sprintf("%s/%010d", lockPath, token-1), -1)
		if err == zk.ErrNoNode {
			return ops.LockResult{Answer: ops.NotOwner}, nil
		}
		return ops.LockResult{Answer: ops.Released}, err
	})
}
