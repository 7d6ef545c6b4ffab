// Command radix reads and writes keys with a pool of radix.
package main

import (
	"context"
	"log"
	"time"

	"github.com/mediocregopher/radix/v3"

	"distsim/adapters/published/contract"
)

func main() {
	// The default timeout is as long as that of the callers, who then do not see how a call ends.
	dial := func(network, address string) (radix.Conn, error) {
		return radix.Dial(network, address, radix.DialTimeout(2*time.Second))
	}
	pool, err := radix.NewPool("tcp", "db:6379", 10, radix.PoolConnFunc(dial))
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
