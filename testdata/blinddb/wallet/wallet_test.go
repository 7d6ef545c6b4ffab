package main

import (
	_ "embed"
	"encoding/gob"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"testing"
	"time"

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

//go:embed schema.sql
var schema string

const database = "postgres://postgres@db/postgres?sslmode=disable&connect_timeout=1&idle_in_transaction_session_timeout=2000"

var accounts = []string{"alice", "bob"}

func init() { gob.Register(Statement{}) }

func TestWallet(t *testing.T) {
	wallet := guest.Build(t, ".")
	wallet.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit, cfg.Check = service.ExactlyOnce, accountant.Node(), balancesMatchLedger
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddNamedServer("db", servers.Postgres(schema).Node())
		w.AddNamedServer("api1", wallet.Node("-db", database, "-receipts"))
		w.AddNamedServer("api2", wallet.Node("-db", database))
		w.AddClient(customer.Node("api1"))
		w.AddClient(customer.Node("api2"))
	})
}

var customer = guest.Func(func() {
	for range 10 {
		time.Sleep(rand.N(500 * time.Millisecond))
		id := guest.Unique()
		url := fmt.Sprintf("http://%s/accounts/%s/deposits/%s?amount=%d", os.Args[1], accounts[rand.N(2)], id, 1+rand.N(99))
		guest.Do(ops.Submit{ID: id}, func() (int, error) {
			balance, err := web.Call[int]("POST", url)
			if errors.Is(err, web.ErrRejected) {
				err = guest.Refused(err)
			}
			return balance, err
		})
	}
})

var accountant = guest.Func(func() {
	guest.Do(ops.Effects{Of: "receipt"}, func() ([]string, error) { return web.Call[[]string]("GET", "http://api1/receipts") })
	for _, name := range accounts {
		guest.Do("statement of "+name, func() (Statement, error) { return web.Call[Statement]("GET", "http://api1/accounts/"+name) })
	}
})

func balancesMatchLedger(w *sim.World) error {
	for _, op := range w.History() {
		st, ok := op.Output.(Statement)
		if !ok || op.Outcome != history.OK {
			continue
		}
		sum := 0
		for _, amount := range st.Deposits {
			sum += amount
		}
		if sum != st.Balance {
			return fmt.Errorf("%v: the balance is %d, but the deposits add up to %d", op.Input, st.Balance, sum)
		}
	}
	return nil
}
