package main

import (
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
			get(oneOf(hosts), oneOf(keys))
		} else {
			put(oneOf(hosts), oneOf(keys))
		}
	}
}

// readAll finds an app that has not recovered, or still has an old value.
func readAll(hosts []string) {
	for _, host := range hosts {
		for _, key := range keys {
			get(host, key)
		}
	}
}

func get(host, key string) {
	guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
		value, err := contract.Call[string](host, "get", key)
		return ops.Result{Value: value, Found: value != ""}, guest.Refused(err) // a read has no effect
	})
}

func put(host, key string) {
	value := guest.Unique()
	guest.Do(ops.Op{Kind: ops.Put, Key: key, Value: value}, func() (ops.Result, error) {
		_, err := contract.Call[any](host, "put", key, value)
		return ops.Result{OK: true}, err
	})
}
