package main

import (
	"fmt"
	"math/rand/v2"
	"time"

	"distsim/adapters/published/contract"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

var keys = []string{"k0", "k1"}

func readAndWrite(hosts []string) {
	for range 30 {
		time.Sleep(rand.N(400 * time.Millisecond))
		if rand.N(2) == 0 {
			get(oneOf(hosts), oneOf(keys), read)
		} else {
			put(oneOf(hosts), oneOf(keys))
		}
	}
}

// auditKeys finds an app that has not recovered, still has an old value, or has a call that hangs.
func auditKeys(hosts []string) {
	for _, host := range hosts {
		for _, key := range keys {
			get(host, key, readIdle)
		}
	}
}

func get(host, key string, read func(host, key string) (string, error)) {
	guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
		value, err := read(host, key)
		return ops.Result{Value: value, Found: value != ""}, guest.Refused(err) // a read has no effect
	})
}

func read(host, key string) (string, error) { return contract.Call[string](host, "get", key) }

// readIdle also fails while the app has an unfinished call. Its caller has timed out, so the history does not show it.
func readIdle(host, key string) (string, error) {
	value, err := read(host, key)
	if err != nil {
		return "", err
	}
	calls, err := contract.Call[[]string](host, "unfinished")
	if len(calls) > 0 {
		return "", fmt.Errorf("%s has not finished the calls %v", host, calls)
	}
	return value, err
}

func put(host, key string) {
	value := guest.Unique()
	guest.Do(ops.Op{Kind: ops.Put, Key: key, Value: value}, func() (ops.Result, error) {
		_, err := contract.Call[any](host, "put", key, value)
		return ops.Result{OK: true}, err
	})
}
