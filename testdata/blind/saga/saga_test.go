package main

import (
	"encoding/gob"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
)

// Books are the states of the orders, and those of the holds at a later time.
type Books struct{ Orders, Stock, Cards map[string]string }

func init() {
	gob.Register(Order{})
	gob.Register(Books{})
}

func TestSaga(t *testing.T) {
	server := guest.Build(t, ".")
	server.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Check = check
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(server.Node("-steps", "n2,n3"))
		w.AddServer(server.Node("-limit", "90"))
		w.AddServer(server.Node("-limit", "75"))
		w.AddClient(shopper.Node())
		w.AddClient(shopper.Node())
	})
}

var shopper = guest.Func(func() {
	for range 16 {
		time.Sleep(rand.N(500 * time.Millisecond))
		o := Order{ID: guest.Unique(), Amount: 1 + rand.N(100)}
		guest.Do(o, func() (bool, error) { return rpc.Call[bool]("n1", "place", o, time.Second) })
	}
	for pending := true; pending; {
		time.Sleep(500 * time.Millisecond)
		b, _ := guest.Do("audit", func() (Books, error) { return Books{states("n1"), states("n2"), states("n3")}, nil })
		pending = false
		for _, state := range b.Orders {
			pending = pending || state == running || state == cancelling
		}
	}
})

func states(host string) map[string]string {
	return rpc.Retry[map[string]string](host, "states", struct{}{}, time.Second)
}

// check demands that accepted orders are kept, and that finished ones have all
// their holds or none. Final states never change, so an audit may take any time.
func check(w *sim.World) error {
	h := w.History()
	for _, audit := range h {
		b, ok := audit.Output.(Books)
		if !ok || audit.Outcome != history.OK {
			continue
		}
		for _, op := range h {
			if o, ok := op.Input.(Order); ok && op.Outcome == history.OK && op.Returned < audit.Invoked && b.Orders[o.ID] == "" {
				return fmt.Errorf("order %s is lost", o.ID)
			}
		}
		for _, id := range slices.Sorted(maps.Keys(b.Orders)) {
			state, stock, card := b.Orders[id], b.Stock[id], b.Cards[id]
			if state == confirmed && (stock != held || card != held) || state == cancelled && (stock == held || card == held) {
				return fmt.Errorf("order %s is %s, but its stock is %q and its card %q", id, state, stock, card)
			}
		}
	}
	return nil
}
