package main

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"distsim/sim/guest"
)

const timeout = 2 * time.Second

// A session is one connection to a database. Only open replaces a broken one, so a transaction never spans two.
type session struct {
	host string
	conn *pgx.Conn
}

// open leaves the session connected, and outside any transaction.
func (s *session) open() (err error) {
	if s.conn != nil && !s.conn.IsClosed() && s.rollback() == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	s.conn, err = pgx.Connect(ctx, "user=postgres sslmode=disable host="+s.host)
	return err
}

// await waits until the database accepts a connection.
func (s *session) await() {
	began := time.Now()
	for err := s.open(); err != nil; err = s.open() {
		if time.Since(began) > time.Minute {
			check(err)
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func (s *session) rollback() error {
	if s.conn.PgConn().TxStatus() == 'I' {
		return nil
	}
	return s.exec("ROLLBACK")
}

func (s *session) exec(sql string, args ...any) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	_, err := s.conn.Exec(ctx, sql, args...)
	return checkIntact(err)
}

// column returns the rows of a query with one column of text.
func (s *session) column(sql string, args ...any) ([]string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	rows, _ := s.conn.Query(ctx, sql, args...) // rows has the error too
	column, err := pgx.CollectRows(rows, pgx.RowTo[string])
	return column, checkIntact(err)
}

// checkIntact exits at an internal error or an I/O error of the server, which a checker would take for a mere abort.
func checkIntact(err error) error {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && (e.Code[:2] == "XX" || e.Code[:2] == "58") {
		check(err)
	}
	return err
}

// commit ends a transaction. A serialization failure is definite, and other errors leave the outcome unknown.
func (s *session) commit() error {
	err := s.exec("COMMIT")
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && e.Code == "40001" {
		return guest.Refused(err)
	}
	return err
}
