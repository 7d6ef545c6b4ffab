package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

const setKey = "items"

var (
	dataServers = []string{"10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379"}
	sentinels   = []string{"n4:26379", "n5:26379", "n6:26379"}
)

// insert adds about ten items a second to the set.
func insert(ctx context.Context) {
	for c := connect(); working(); time.Sleep(100 * time.Millisecond) {
		op := ops.CRDT{Kind: ops.Insert, Key: setKey, Item: guest.Unique()}
		guest.Do(op, func() (ops.Result, error) {
			err := c.SAdd(ctx, setKey, op.Item).Err()
			if errors.As(err, new(redis.Error)) {
				err = guest.Refused(err)
			}
			return ops.Result{OK: true}, err
		})
	}
}

func connect() *redis.Client {
	if !*sentinel {
		return redis.NewClient(options(dataServers[0]))
	}
	return redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName: "main", SentinelAddrs: sentinels, MaxRetries: -1, DialerRetries: 1, DialTimeout: time.Second, ReadTimeout: timeout,
	})
}

// members is the audit. It reads the set once the cluster has settled on one primary.
func members(ctx context.Context) {
	guest.Do(ops.CRDT{Kind: ops.Members, Key: setKey}, func() (ops.CRDTValue, error) {
		if *sentinel {
			if err := settled(ctx); err != nil {
				return ops.CRDTValue{}, guest.Refused(err)
			}
		}
		items, err := connect().SMembers(ctx, setKey).Result()
		slices.Sort(items)
		return ops.CRDTValue{Kind: ops.Members, Items: items}, guest.Refused(err)
	})
}

// settled returns an error unless there is one primary, and all Sentinels name it.
func settled(ctx context.Context) error {
	var primaries []string
	for _, address := range dataServers {
		role, err := redis.NewClient(options(address)).Do(ctx, "ROLE").Slice()
		if err != nil {
			return err
		}
		if role[0] == "master" {
			primaries = append(primaries, address)
		}
	}
	for _, address := range sentinels {
		named, err := redis.NewSentinelClient(options(address)).GetMasterAddrByName(ctx, "main").Result()
		if err != nil {
			return err
		}
		if primary := net.JoinHostPort(named[0], named[1]); !slices.Equal(primaries, []string{primary}) {
			return fmt.Errorf("%s names %s, and the primaries are %v", address, primary, primaries)
		}
	}
	return nil
}
