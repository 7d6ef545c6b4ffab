package main

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
)

// txns retires keys early, so that many appends insert a row.
var txns = workload.Txns{Keys: 4, OpsPerKey: 8}

// generated runs random transactions.
func generated() {
	s := &session{host: "db"}
	pause := func() { time.Sleep(time.Duration(rand.ExpFloat64() * float64(*think))) }
	for n := 1; n <= *operations; n++ {
		s.await()
		txn := txns.Draw(history.ID{Client: *number, N: n}, rand.IntN)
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

// lists is the audit. It reads all rows, and all keys that can be generated, as a lost insert leaves no row.
func lists() {
	s := &session{host: "db"}
	s.await()
	keys, err := s.column("SELECT key FROM lists")
	check(err)
	for n := range *operations*txns.Keys/txns.OpsPerKey + txns.Keys {
		keys = append(keys, "k"+strconv.Itoa(n+1))
	}
	slices.Sort(keys)
	var txn ops.Txn
	for _, key := range slices.Compact(keys) {
		txn.Steps = append(txn.Steps, ops.Step{Kind: ops.StepRead, Key: key})
	}
	guest.Do(txn, func() (ops.TxnResult, error) { return s.transact(txn, func() {}) })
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
