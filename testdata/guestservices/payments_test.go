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

var buyer = guest.Func(func() {
	for range 10 {
		time.Sleep(rand.N(500 * time.Millisecond))
		order := guest.Unique()
		guest.Do(ops.Submit{ID: order}, func() (bool, error) { return call[bool]("checkout/order", order) })
	}
})

var accountant = guest.Func(func() {
	guest.Do(ops.Effects{Of: "charge"}, func() ([]string, error) { return call[[]string]("bank/statement", nil) })
})

func TestPayments(t *testing.T) {
	server := guest.Build(t, ".")
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit = service.ExactlyOnce, accountant.Node()
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("checkout", server.Node("checkout"))
		w.AddNamedServer("bank", server.Node("bank"))
		w.AddClient(buyer.Node())
		w.AddClient(buyer.Node())
	})
}
