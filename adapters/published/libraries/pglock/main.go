// Command pglock contends for a lock with pglock.
package main

import (
	"database/sql"
	"log"
	"time"

	"cirello.io/pglock"
	_ "github.com/lib/pq" // the driver

	"distsim/adapters/published/lock"
)

func main() {
	db, err := sql.Open("postgres", "postgres://postgres@db/postgres?sslmode=disable")
	if err != nil {
		log.Fatal(err)
	}
	// The durations are those of the README's example.
	client, err := pglock.New(db, pglock.WithLeaseDuration(3*time.Second), pglock.WithHeartbeatFrequency(time.Second))
	if err != nil {
		log.Fatal(err)
	}
	createTable(client)
	lock.Run(func() (*lock.Grant, error) {
		l, err := client.Acquire(lock.Name)
		if err != nil {
			return nil, err
		}
		return &lock.Grant{Held: func() bool { return !l.IsReleased() }, Release: l.Close}, nil
	})
}

// createTable tries again if the database is down, or another contender is creating the table.
func createTable(client *pglock.Client) {
	for {
		err := client.TryCreateTable()
		if err == nil {
			return
		}
		log.Print(err)
		time.Sleep(time.Second)
	}
}
