package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/go-redsync/redsync/v4"
	pool "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

const lockName = "report"

type worker struct {
	mutex *redsync.Mutex
	store *redis.Client
}

// lock takes the lock again and again, and writes to the store while it holds it.
func lock(ctx context.Context) {
	var pools []pool.Pool
	for n := 1; n <= 5; n++ {
		pools = append(pools, goredis.NewPool(redis.NewClient(options(fmt.Sprintf("n%d:6379", n)))))
	}
	w := worker{redsync.New(pools...).NewMutex(lockName, redsync.WithExpiry(*ttl)), redis.NewClient(options("store:6379"))}
	for ; working(); time.Sleep(100*time.Millisecond + rand.N(200*time.Millisecond)) {
		grant, err := guest.Do(ops.Lock{Kind: ops.Try, Name: lockName}, func() (ops.LockResult, error) { return w.acquire(ctx) })
		if err == nil && grant.Answer == ops.Granted {
			w.hold(ctx, grant.Token)
		}
	}
}

// acquire takes the lock, and then a token from the store.
func (w worker) acquire(ctx context.Context) (ops.LockResult, error) {
	if err := w.mutex.TryLockContext(ctx); errors.As(err, new(*redsync.ErrTaken)) {
		return ops.LockResult{Answer: ops.Busy}, nil
	} else if err != nil {
		return ops.LockResult{}, guest.Refused(err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	token, err := w.store.Incr(ctx, "issued").Uint64()
	return ops.LockResult{Answer: ops.Granted, Token: token}, guest.Refused(err)
}

// hold is the critical section. With all its timeouts it ends before the lock expires, unless the process is paused.
func (w worker) hold(ctx context.Context, token uint64) {
	fmt.Println("now holder, with token", token)
	w.write(ctx, token)
	time.Sleep(*ttl / 2)
	w.write(ctx, token)
	fmt.Println("now idle")
	_, _ = w.mutex.UnlockContext(ctx) // otherwise it expires
}

// writeScript appends a token. If its second argument is 1, it rejects one below the last.
const writeScript = `
if ARGV[2] == '1' and tonumber(ARGV[1]) < tonumber(redis.call('LINDEX', KEYS[1], -1) or 0) then return 0 end
redis.call('RPUSH', KEYS[1], ARGV[1])
return 1`

func (w worker) write(ctx context.Context, token uint64) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	guest.Do(ops.FencedWrite{Lock: lockName, Token: token}, func() (bool, error) {
		return w.store.Eval(ctx, writeScript, []string{lockName}, token, *fencing).Bool()
	})
}

// accepted is the audit. Only the store knows whether and when it accepted a write that timed out.
func accepted(ctx context.Context) {
	guest.Do(ops.AcceptedTokens{Lock: lockName}, func() (tokens []uint64, err error) {
		err = redis.NewClient(options("store:6379")).LRange(ctx, lockName, 0, -1).ScanSlice(&tokens)
		return tokens, guest.Refused(err)
	})
}
