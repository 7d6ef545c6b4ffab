// Wallet keeps prepaid accounts in PostgreSQL. A deposit adds a ledger entry and
// raises the balance, and a background job issues a receipt for each entry.
// Any number of instances can share the database.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"net/http"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"example.com/blinddb/internal/bug"
	"example.com/blinddb/internal/web"
)

const (
	timeout      = time.Second
	pollInterval = 250 * time.Millisecond
	maxAttempts  = 3
	maxBalance   = 10_000
)

var errConflict = errors.New("account was modified concurrently")

type account struct{ Balance, Version int }

type entry struct {
	Seq              int64
	Deposit, Account string
	Amount           int
}

// A Statement is the balance of an account and the amounts of its deposits, at one instant.
type Statement struct {
	Balance  int
	Deposits map[string]int
}

type server struct{ db *pgxpool.Pool }

func main() {
	url := flag.String("db", "", "URL of the database")
	receipts := flag.Bool("receipts", false, "also run the job that issues receipts")
	flag.Parse()
	db, err := pgxpool.New(context.Background(), *url)
	if err != nil {
		log.Fatal(err)
	}
	s := &server{db}
	if *receipts {
		go s.runReceipts()
	}
	web.Handle("POST /accounts/{account}/deposits/{id}", timeout, s.postDeposit)
	web.Handle("GET /accounts/{account}", timeout, s.getStatement)
	web.Handle("GET /receipts", timeout, s.getReceipts)
	slog.Info("listening", "port", 80, "receipts", *receipts)
	log.Fatal(http.ListenAndServe(":80", nil))
}

func rejected(err error) error { return fmt.Errorf("%w: %w", web.ErrRejected, err) }

func (s *server) postDeposit(ctx context.Context, r *http.Request) (int, error) {
	amount, err := strconv.Atoi(r.FormValue("amount"))
	if err != nil || amount <= 0 || amount > maxBalance {
		return 0, rejected(errors.New("invalid amount"))
	}
	return s.deposit(ctx, entry{Deposit: r.PathValue("id"), Account: r.PathValue("account"), Amount: amount})
}

// deposit books an entry with optimistic locking, and returns the new balance.
func (s *server) deposit(ctx context.Context, e entry) (int, error) {
	var next account
	for attempt := 1; attempt <= maxAttempts; attempt++ {
		current, err := s.loadAccount(ctx, e.Account)
		if err != nil {
			return 0, rejected(err)
		}
		next.Version = current.Version + 1
		if attempt == 1 || !bug.On("wallet-1") {
			next.Balance = current.Balance + e.Amount
		}
		if next.Balance > maxBalance {
			return 0, rejected(errors.New("balance limit exceeded"))
		}
		if err := s.book(ctx, e, next); !errors.Is(err, errConflict) {
			return next.Balance, err
		}
		slog.Info("version conflict", "deposit", e.Deposit, "account", e.Account, "attempt", attempt)
	}
	return 0, rejected(errConflict)
}

func (s *server) loadAccount(ctx context.Context, name string) (a account, err error) {
	err = s.db.QueryRow(ctx, "SELECT balance, version FROM accounts WHERE name = $1", name).Scan(&a.Balance, &a.Version)
	return a, err
}

// book stores an entry and the account's next state in one transaction.
func (s *server) book(ctx context.Context, e entry, next account) error {
	tx, err := s.db.Begin(ctx)
	if err != nil {
		return rejected(err)
	}
	defer tx.Rollback(ctx)
	if err := insertEntry(ctx, tx, &e); err != nil {
		return rejected(err)
	}
	if err := updateAccount(ctx, tx, e.Account, next); err != nil {
		return rejected(err)
	}
	if err := tx.Commit(ctx); err != nil {
		if bug.On("wallet-2") {
			err = rejected(err)
		}
		return fmt.Errorf("commit: %w", err)
	}
	slog.Info("deposit booked", "deposit", e.Deposit, "account", e.Account, "amount", e.Amount, "balance", next.Balance)
	return nil
}

func insertEntry(ctx context.Context, tx pgx.Tx, e *entry) error {
	const query = "INSERT INTO entries (deposit, account, amount) VALUES ($1, $2, $3) RETURNING seq"
	return tx.QueryRow(ctx, query, e.Deposit, e.Account, e.Amount).Scan(&e.Seq)
}

func updateAccount(ctx context.Context, tx pgx.Tx, name string, next account) error {
	const query = "UPDATE accounts SET balance = $2, version = $3 WHERE name = $1 AND version = $3 - 1"
	tag, err := tx.Exec(ctx, query, name, next.Balance, next.Version)
	if err == nil && tag.RowsAffected() == 0 {
		return errConflict
	}
	return err
}

func (s *server) getStatement(ctx context.Context, r *http.Request) (st Statement, err error) {
	const query = `SELECT balance, (SELECT json_object_agg(deposit, amount) FROM entries WHERE account = name)
		FROM accounts WHERE name = $1`
	err = s.db.QueryRow(ctx, query, r.PathValue("account")).Scan(&st.Balance, &st.Deposits)
	return st, err
}

func (s *server) getReceipts(ctx context.Context, _ *http.Request) ([]string, error) {
	rows, _ := s.db.Query(ctx, "SELECT deposit FROM receipts ORDER BY seq")
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

func (s *server) runReceipts() {
	for range time.Tick(pollInterval) {
		if err := s.issueReceipts(); err != nil {
			slog.Error("receipt job failed", "err", err)
		}
	}
}

func (s *server) issueReceipts() error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	entries, err := s.newEntries(ctx)
	if err != nil {
		return err
	}
	for _, e := range entries {
		body := fmt.Sprintf("Dear %s, we have received %d EUR.", e.Account, e.Amount)
		if _, err := s.db.Exec(ctx, "INSERT INTO receipts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING", e.Seq, e.Deposit, body); err != nil {
			return err
		}
		slog.Info("receipt issued", "seq", e.Seq, "deposit", e.Deposit)
	}
	return nil
}

// newEntries returns the next entries that need a receipt.
func (s *server) newEntries(ctx context.Context) ([]entry, error) {
	filter := "seq NOT IN (SELECT seq FROM receipts)"
	if bug.On("wallet-3") {
		filter = "seq > (SELECT coalesce(max(seq), 0) FROM receipts)"
	}
	rows, _ := s.db.Query(ctx, "SELECT seq, deposit, account, amount FROM entries WHERE "+filter+" ORDER BY seq LIMIT 20")
	return pgx.CollectRows(rows, pgx.RowToStructByPos[entry])
}
