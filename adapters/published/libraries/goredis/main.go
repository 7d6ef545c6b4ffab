// Command goredis reads and writes keys with go-redis.
package main

import (
	"context"
	"errors"

	"github.com/redis/go-redis/v9"

	"distsim/adapters/published/contract"
)

func main() {
	// By default a SET whose reply is lost is sent again, and can overwrite a later one.
	client := redis.NewClient(&redis.Options{Addr: "db:6379", MaxRetries: -1})
	get := func(ctx context.Context, key string) (string, error) {
		value, err := client.Get(ctx, key).Result()
		if errors.Is(err, redis.Nil) {
			return "", nil
		}
		return value, err
	}
	put := func(ctx context.Context, key, value string) error { return client.Set(ctx, key, value, 0).Err() }
	contract.ServeKV(get, put)
}
