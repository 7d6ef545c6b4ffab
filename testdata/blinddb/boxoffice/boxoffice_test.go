package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"

	"example.com/blinddb/internal/bug"
	"example.com/blinddb/internal/web"
)

func TestBoxOffice(t *testing.T) {
	server := guest.Build(t, ".")
	server.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Judge = simtest.Judges(oneOrderPerSeat, replicated.Counter, service.AtLeastOnce)
	cfg.Audit = organizer.Node()
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("redis", servers.Redis("appendonly yes", "appendfsync always").Node())
		w.AddNamedServer("web1", server.Node("-redis", "redis:6379"))
		w.AddNamedServer("web2", server.Node("-redis", "redis:6379"))
		w.AddClient(visitor.Node("http://web1"))
		w.AddClient(visitor.Node("http://web2"))
	})
}

var visitor = guest.Func(func() {
	site := os.Args[1]
	for range 6 {
		time.Sleep(rand.N(300 * time.Millisecond))
		order := guest.Unique()
		guest.Do(ops.Submit{ID: order}, func() (string, error) { return web.Call[string]("POST", site+"/orders/"+order) })
		time.Sleep(rand.N(300 * time.Millisecond))
		amount := 1 + rand.Int64N(50)
		guest.Do(ops.CRDT{Kind: ops.Add, Key: "donations", Amount: amount}, func() (ops.Result, error) {
			_, err := web.Call[int64]("POST", fmt.Sprint(site, "/donations?amount=", amount))
			return ops.Result{OK: true}, err
		})
		if rand.N(3) == 0 {
			readDonations(site)
		}
	}
})

var organizer = guest.Func(func() {
	readDonations("http://web1")
	guest.Do(ops.Effects{Of: "ticket"}, func() ([]string, error) { return web.Call[[]string]("GET", "http://web1/tickets") })
})

func readDonations(site string) {
	guest.Do(ops.CRDT{Kind: ops.Total, Key: "donations"}, func() (ops.CRDTValue, error) {
		total, err := web.Call[int64]("GET", site+"/donations")
		return ops.CRDTValue{Kind: ops.Total, Total: total}, guest.Refused(err)
	})
}

func oneOrderPerSeat(h []history.Op) ([]checker.Result, error) {
	result := checker.Result{Property: "one-order-per-seat", Verdict: checker.Holds}
	sales := map[string]history.Op{}
	for _, op := range h {
		seat, ok := op.Output.(string)
		if !ok || op.Outcome != history.OK {
			continue
		}
		result.Checked++
		if first, sold := sales[seat]; sold {
			result.Verdict, result.Detail, result.Ops = checker.Violated, "seat "+seat+" is sold twice", []history.Op{op, first}
			break
		}
		sales[seat] = op
	}
	return []checker.Result{result}, nil
}
