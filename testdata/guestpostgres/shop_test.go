package main

import (
	"context"
	_ "embed"
	"errors"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

//go:embed schema.sql
var schema string

const database = "postgres://postgres@db/postgres?connect_timeout=2"

func TestShop(t *testing.T) {
	shop := guest.Build(t, ".")
	cfg := simtest.Standard()
	cfg.Faults.Kinds = []faults.Kind{"crash"}
	cfg.Judge, cfg.Audit = service.ExactlyOnce, warehouse.Node()
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("db", servers.Postgres(schema).Node())
		w.AddNamedServer("shop", shop.Node(database))
		w.AddClient(customer.Node())
	})
}

var customer = guest.Func(func() {
	for range 10 {
		time.Sleep(rand.N(400 * time.Millisecond))
		order := guest.Unique()
		guest.Do(ops.Submit{ID: order}, func() (bool, error) { return true, post("http://shop/orders/" + order) })
	}
})

var warehouse = guest.Func(func() {
	guest.Do(ops.Effects{Of: "shipment"}, func() ([]string, error) {
		db, err := pgx.Connect(context.Background(), database)
		if err != nil {
			return nil, err
		}
		rows, _ := db.Query(context.Background(), "SELECT order_id FROM shipments")
		return pgx.CollectRows(rows, pgx.RowTo[string])
	})
})

func post(url string) error {
	r, err := (&http.Client{Timeout: time.Second}).Post(url, "", nil)
	if err != nil {
		return err
	}
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		return errors.New(r.Status)
	}
	return nil
}
