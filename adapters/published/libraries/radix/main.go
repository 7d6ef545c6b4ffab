// Command radix reads and writes keys with a pool of radix.
package main

import (
	"context"
	"log"

	"github.com/mediocregopher/radix/v3"

	"distsim/adapters/published/contract"
)

func main() {
	pool, err := radix.NewPool("tcp", "db:6379", 10)
	if err != nil {
		log.Fatal(err)
	}
	get := func(_ context.Context, key string) (string, error) {
		var value string
		err := pool.Do(radix.Cmd(&value, "GET", key))
		return value, err
	}
	put := func(_ context.Context, key, value string) error { return pool.Do(radix.Cmd(nil, "SET", key, value)) }
	contract.ServeKV(get, put)
}
