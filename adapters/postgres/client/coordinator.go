package main

import (
	"fmt"
	"log"
	"net"
	"time"

	"distsim/sim/history/ops"
)

// A coordinator runs two-phase commit with presumed abort, one transaction at a time.
type coordinator struct {
	databases [2]*session
	decided   map[string]ops.Decision
}

// coordinate serves transfers. Between them, and twice a second when idle, it finishes what is still prepared.
func coordinate() {
	c := coordinator{[2]*session{{host: "east"}, {host: "west"}}, loadCommits()}
	listener, err := net.ListenTCP("tcp4", &net.TCPAddr{Port: 7000})
	check(err)
	for {
		c.resolve()
		check(listener.SetDeadline(time.Now().Add(500 * time.Millisecond)))
		if conn, err := listener.Accept(); err == nil {
			c.serve(conn)
		}
	}
}

// serve reads the id of a transfer, and replies with its decision.
func (c coordinator) serve(conn net.Conn) {
	defer conn.Close()
	check(conn.SetReadDeadline(time.Now().Add(timeout)))
	var id string
	if _, err := fmt.Fscanf(conn, "%q\n", &id); err != nil {
		return
	}
	c.decided[id] = c.prepare(id)
	if c.decided[id] == ops.Committed && *recovery == "log" {
		logCommit(id)
	}
	c.resolve()
	fmt.Fprintln(conn, c.decided[id])
}

// prepare is the first phase.
func (c coordinator) prepare(id string) ops.Decision {
	for i, amount := range [2]int{-10, 10} {
		db := c.databases[i]
		err := db.book(id, amount, true)
		if err == nil {
			err = db.exec(fmt.Sprintf("PREPARE TRANSACTION '%s'", id))
		}
		if err != nil {
			log.Printf("%s is not prepared at %s: %v", id, db.host, err)
			return ops.Aborted
		}
	}
	return ops.Committed
}

// resolve is the second phase, and the recovery. The next call repeats what fails.
func (c coordinator) resolve() {
	for _, db := range c.databases {
		if db.open() != nil {
			continue
		}
		prepared, _ := db.column(listPrepared)
		for _, id := range prepared {
			c.finish(db, id)
		}
	}
}

func (c coordinator) finish(db *session, id string) {
	decision, known := c.decided[id]
	if !known && *recovery == "none" {
		return
	}
	verb := "ROLLBACK"
	if decision == ops.Committed {
		verb = "COMMIT"
	}
	log.Printf("%s PREPARED %s at %s", verb, id, db.host)
	if err := db.exec(fmt.Sprintf("%s PREPARED '%s'", verb, id)); err != nil {
		log.Print(err)
	}
}
