package main

import (
	"math/rand/v2"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// tryLock returns the token of a new lease, or 0.
func tryLock() uint64 {
	got, _ := guest.Do(ops.Lock{Kind: ops.Try, Name: "report"}, func() (ops.LockResult, error) {
		token, err := call[uint64]("locks/acquire", nil)
		if token == 0 {
			return ops.LockResult{Answer: ops.Busy}, err
		}
		return ops.LockResult{Answer: ops.Granted, Token: token}, nil
	})
	return got.Token
}

var writer = guest.Func(func() {
	for range 25 {
		time.Sleep(rand.N(400 * time.Millisecond))
		if token := tryLock(); token != 0 {
			time.Sleep(rand.N(100 * time.Millisecond)) // it works on the report
			u := upload{token, guest.Unique()}
			guest.Do(ops.FencedWrite{Lock: "report", Token: token, Value: u.Content}, func() (bool, error) { return call[bool]("files/upload", u) })
			call[bool]("locks/release", token)
		}
	}
})

var lastWriter = guest.Func(func() { tryLock() })

func TestLocks(t *testing.T) {
	server := guest.Build(t, ".")
	cfg := simtest.Standard().WithClientCrashes()
	cfg.Judge, cfg.Audit = service.Leases, lastWriter.Node()
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("locks", server.Node("locks"))
		w.AddNamedServer("files", server.Node("files"))
		w.AddClient(writer.Node())
		w.AddClient(writer.Node())
	})
}

// worker uses the lock as one without fencing tokens, such as SET NX PX.
var worker = guest.Func(func() {
	for range 15 {
		time.Sleep(rand.N(200 * time.Millisecond))
		var receipt uint64
		guest.Do(ops.Lock{Kind: ops.Try, Name: "report"}, func() (got ops.LockResult, err error) {
			if receipt, err = call[uint64]("locks/acquire", nil); receipt == 0 {
				return ops.LockResult{Answer: ops.Busy}, err
			}
			return ops.LockResult{Answer: ops.Granted}, nil
		})
		if receipt != 0 {
			time.Sleep(rand.N(500 * time.Millisecond)) // it works on the report
			guest.Do(ops.Lock{Kind: ops.Release, Name: "report"}, func() (bool, error) { return call[bool]("locks/release", receipt) })
		}
	}
})

func TestExclusion(t *testing.T) {
	server := guest.Build(t, ".")
	cfg := simtest.Standard().WithClientCrashes()
	cfg.Judge = simtest.Judges(service.ExclusiveFor(leaseTerm), service.OneHolder(0))
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("locks", server.Node("locks"))
		w.AddClient(worker.Node())
		w.AddClient(worker.Node())
	})
}
