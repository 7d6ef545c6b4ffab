package main

import (
	"errors"
	"fmt"
	"net"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

const listPrepared = "SELECT gid FROM pg_prepared_xacts"

// book begins a transaction that changes the balance and adds its id to the ledger.
func (s *session) book(id string, amount int, distributed bool) error {
	if err := s.open(); err != nil {
		return err
	}
	return s.exec(fmt.Sprintf("BEGIN; UPDATE account SET balance = balance + %d; INSERT INTO ledger VALUES ('%s', %t)", amount, id, distributed))
}

// repeat runs and records transactions from a time on.
func repeat(from time.Duration, participants []string, run func(id string) (ops.Decision, error)) {
	for time.Sleep(from); time.Since(booted) < *duration; time.Sleep(150 * time.Millisecond) {
		op := ops.Atomic{ID: guest.Unique(), Participants: participants}
		guest.Do(op, func() (ops.Decision, error) { return run(op.ID) })
	}
}

// transfer asks the coordinator for distributed transactions.
func transfer() {
	repeat(time.Second, []string{"east", "west"}, func(id string) (decision ops.Decision, err error) {
		conn, err := net.DialTimeout("tcp", "tm:7000", timeout)
		if err != nil {
			return "", guest.Refused(err)
		}
		defer conn.Close()
		check(conn.SetDeadline(time.Now().Add(timeout)))
		fmt.Fprintf(conn, "%q\n", id)
		_, err = fmt.Fscanln(conn, &decision)
		return decision, err
	})
}

// deposit runs local transactions.
func deposit() {
	west := &session{host: "west"}
	repeat(1900*time.Millisecond, []string{"west"}, func(id string) (ops.Decision, error) {
		if err := west.book(id, 1, false); err != nil {
			return "", guest.Refused(err)
		}
		return ops.Committed, west.commit()
	})
}

// decisions is the audit.
func decisions() {
	both := [2]*session{{host: "east"}, {host: "west"}}
	for i, db := range both {
		guest.Do(ops.Decisions{At: db.host}, func() (map[string]ops.Decision, error) {
			states, err := readDecisions(db, both[1-i])
			return states, guest.Refused(err)
		})
	}
}

// readDecisions infers rollbacks, of which a database keeps no record. A transfer that the peer has committed was prepared
// here too. If afterwards it is neither prepared nor in the ledger, it was rolled back.
func readDecisions(db, peer *session) (map[string]ops.Decision, error) {
	if err := errors.Join(db.open(), peer.open()); err != nil {
		return nil, err
	}
	states := map[string]ops.Decision{}
	mark := func(s *session, query string, d ops.Decision) error {
		ids, err := s.column(query)
		for _, id := range ids {
			states[id] = d
		}
		return err
	}
	return states, errors.Join(
		mark(peer, "SELECT id FROM ledger WHERE distributed", ops.Aborted),
		mark(db, listPrepared, ops.Undecided),
		mark(db, "SELECT id FROM ledger", ops.Committed))
}
