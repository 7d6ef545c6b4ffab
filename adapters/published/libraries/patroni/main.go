// Command patroni is a client of a PostgreSQL cluster. Its arguments are a role, and the hosts with commas.
package main

import (
	"context"
	"log"
	"math/rand/v2"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func main() {
	switch role := os.Args[1]; role {
	case "setup":
		err := onPrimary(awaitStandby)
		if err != nil {
			log.Fatal(err)
		}
	case "insert":
		for range 30 {
			time.Sleep(rand.N(2 * time.Second))
			insert()
		}
	case "audit":
		list()
	default:
		log.Fatalf("there is no role %q", role)
	}
}

// onPrimary does some work on a new connection to a server that accepts writes.
func onPrimary(work func(context.Context, *pgx.Conn) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Second)
	defer cancel()
	db, err := pgx.Connect(ctx, "user=postgres sslmode=disable connect_timeout=1 target_session_attrs=read-write host="+os.Args[2])
	if err != nil {
		return guest.Refused(err)
	}
	defer db.Close(ctx)
	return work(ctx, db)
}

// awaitStandby fails until the primary has a synchronous standby.
func awaitStandby(ctx context.Context, db *pgx.Conn) error {
	return db.QueryRow(ctx, "select from pg_stat_replication where sync_state = 'sync'").Scan()
}

func insert() {
	id := guest.Unique()
	guest.Do(ops.Submit{ID: id}, func() (bool, error) {
		return true, onPrimary(func(ctx context.Context, db *pgx.Conn) error {
			_, err := db.Exec(ctx, "insert into rows values ($1)", id)
			return err
		})
	})
}

// list first commits a row without an id. A primary that was deposed cannot, since it has lost its synchronous standby.
func list() {
	guest.Do(ops.Effects{Of: "row"}, func() (ids []string, err error) {
		err = onPrimary(func(ctx context.Context, db *pgx.Conn) error {
			_, err := db.Exec(ctx, "insert into rows values (null)")
			if err != nil {
				return err
			}
			return db.QueryRow(ctx, "select array_agg(id) from rows where id is not null").Scan(&ids)
		})
		return ids, err
	})
}
