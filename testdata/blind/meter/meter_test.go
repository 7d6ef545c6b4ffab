package main

import (
	"encoding/gob"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
)

const accounts = 20

// An Invoice has the totals of the accounts.
type Invoice map[string]int

func init() {
	gob.Register(Event{})
	gob.Register(Invoice{})
}

func TestMeter(t *testing.T) {
	server := guest.Build(t, ".")
	server.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Check = check
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(server.Node())
		w.AddServer(server.Node("-collector", "n1", "-name", "{node}"))
		w.AddServer(server.Node("-collector", "n1", "-name", "{node}"))
		w.AddClient(client.Node())
		w.AddClient(client.Node())
	})
}

var client = guest.Func(func() {
	agents := []string{"n2", "n3"}
	for range 30 {
		time.Sleep(rand.N(300 * time.Millisecond))
		e := Event{Account: fmt.Sprint("a", rand.N(accounts)), Units: 1 + rand.N(100)}
		guest.Do(e, func() (bool, error) { return rpc.Call[bool](agents[rand.N(2)], "record", e, time.Second) })
	}
	guest.Do("invoice", func() (Invoice, error) {
		for _, agent := range agents { // wait until it has forwarded all that it has now
			for last := progress(agent).Last; progress(agent).Acked < last; {
				time.Sleep(100 * time.Millisecond)
			}
		}
		return rpc.Retry[Invoice]("n1", "totals", struct{}{}, time.Second), nil
	})
})

func progress(agent string) Progress {
	return rpc.Retry[Progress](agent, "progress", struct{}{}, time.Second)
}

// check demands that an invoice counts each event that was acknowledged before
// it began, and no event twice.
func check(w *sim.World) error {
	h := w.History()
	for _, read := range h {
		invoice, ok := read.Output.(Invoice)
		if !ok || read.Outcome != history.OK {
			continue
		}
		least, most := Invoice{}, Invoice{}
		for _, op := range h {
			if e, ok := op.Input.(Event); ok && op.Invoked < read.Returned {
				most[e.Account] += e.Units
				if op.Outcome == history.OK && op.Returned < read.Invoked {
					least[e.Account] += e.Units
				}
			}
		}
		for i := range accounts {
			if a := fmt.Sprint("a", i); invoice[a] < least[a] || invoice[a] > most[a] {
				return fmt.Errorf("account %s is billed %d units, but has used %d to %d", a, invoice[a], least[a], most[a])
			}
		}
	}
	return nil
}
