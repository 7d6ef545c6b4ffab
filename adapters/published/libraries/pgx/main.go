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
	pool, err := pgxpool.Connect(context.Background(), "postgres://postgres@db/postgres")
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
		_, err := pool.Exec(ctx, "insert into kv values ($1, $2) on conflict (key) do update set value = excluded.value", key, value)
		return err
	}
	contract.ServeKV(get, put)
}
