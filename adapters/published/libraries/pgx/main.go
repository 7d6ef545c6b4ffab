// Command pgx reads and writes rows with pgxpool.
package main

import (
	"context"
	"errors"
	"log"

	"github.com/jackc/pgx/v4"
	"github.com/jackc/pgx/v4/pgxpool"

	"distsim/adapters/published/contract"
)

func main() {
	// The pool is small, so that spare connections do not hide a leak.
	pool, err := pgxpool.Connect(context.Background(), "postgres://postgres@db/postgres?pool_max_conns=2")
	if err != nil {
		log.Fatal(err)
	}
	get := func(ctx context.Context, key string) (string, error) {
		var value string
		err := pool.QueryRow(ctx, "select value from kv where key = $1", key).Scan(&value)
		if errors.Is(err, pgx.ErrNoRows) {
			return "", nil
		}
		return value, err
	}
	put := func(ctx context.Context, key, value string) error {
		tx, err := pool.Begin(ctx)
		if err != nil {
			return err
		}
		defer tx.Rollback(ctx) // it does nothing after a commit
		_, err = tx.Exec(ctx, "insert into kv values ($1, $2) on conflict (key) do update set value = excluded.value", key, value)
		if err != nil {
			return err
		}
		return tx.Commit(ctx)
	}
	contract.ServeKV(get, put)
}
