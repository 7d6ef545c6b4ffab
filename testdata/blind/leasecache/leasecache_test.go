package main

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
)

func TestLeaseCache(t *testing.T) {
	server := guest.Build(t, ".")
	server.Env = bug.Env()
	cfg := simtest.Standard().WithClockSkew(10_000, 500*time.Millisecond)
	cfg.Faults.ClockSkew = false // only the servers
	cfg.Judge = simtest.Linearizable(spec.KV())
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(server.Node())
		w.AddServer(server.Node("-origin", "n1", "-name", "{node}"))
		w.AddServer(server.Node("-origin", "n1", "-name", "{node}"))
		w.AddClient(writer.Node())
		w.AddClient(reader.Node())
		w.AddClient(reader.Node())
	})
}

var writer = guest.Func(func() {
	for range 16 {
		time.Sleep(rand.N(500 * time.Millisecond))
		s := Setting{fmt.Sprint("k", rand.N(2)), guest.Unique()}
		guest.Do(ops.Op{Kind: ops.Put, Key: s.Key, Value: s.Value}, func() (ops.Result, error) {
			_, err := rpc.Call[bool]("n1", "set", s, 2*time.Second)
			return ops.Result{OK: true}, err
		})
	}
})

var reader = guest.Func(func() {
	for range 60 {
		time.Sleep(rand.N(150 * time.Millisecond))
		key, host := fmt.Sprint("k", rand.N(2)), fmt.Sprint("n", 2+rand.N(2))
		guest.Do(ops.Op{Kind: ops.Get, Key: key}, func() (ops.Result, error) {
			value, err := rpc.Call[string](host, "get", key, time.Second)
			return ops.Result{Value: value, Found: value != ""}, guest.Refused(err)
		})
	}
})
