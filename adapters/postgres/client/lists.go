package main

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
)

// generated runs random transactions. Keys retire early, so that many appends insert a row.
func generated() {
	s := &session{host: "db"}
	pause := func() { time.Sleep(time.Duration(rand.ExpFloat64() * float64(*think))) }
	for n := 1; n <= *operations; n++ {
		s.await()
		txn := workload.Txns{Keys: 4, OpsPerKey: 8}.Draw(history.ID{Client: *number, N: n}, rand.IntN)
		guest.Do(txn, func() (ops.TxnResult, error) { return s.transact(txn, pause) })
	}
}

// listed runs the transactions of a plan.
func listed() {
	var calls []struct {
		At  time.Duration
		Txn ops.Txn
	}
	text, err := os.ReadFile("/listed.json")
	check(err)
	check(json.Unmarshal(text, &calls))
	s := &session{host: "db"}
	for _, c := range calls {
		s.await()
		time.Sleep(c.At - time.Since(booted))
		guest.Do(c.Txn, func() (ops.TxnResult, error) { return s.transact(c.Txn, func() { time.Sleep(*think) }) })
	}
}

const (
	readList   = `SELECT unnest(items) FROM lists WHERE key = $1`
	appendItem = `INSERT INTO lists VALUES ($1, ARRAY[$2]) ON CONFLICT (key) DO UPDATE SET items = lists.items || excluded.items`
)

func (s *session) transact(txn ops.Txn, pause func()) (result ops.TxnResult, err error) {
	if err := s.exec("BEGIN ISOLATION LEVEL " + strings.ReplaceAll(*isolation, "-", " ")); err != nil {
		return result, guest.Refused(err)
	}
	for _, step := range txn.Steps {
		if step.Kind == ops.StepRead {
			read := ops.TxnRead{Key: step.Key}
			read.List, err = s.column(readList, step.Key)
			result.Reads = append(result.Reads, read)
		} else {
			err = s.exec(appendItem, step.Key, step.Value)
		}
		if err != nil {
			return result, guest.Refused(err) // COMMIT is never sent
		}
		pause()
	}
	return result, s.commit()
}
