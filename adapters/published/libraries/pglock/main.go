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
	lock.Run(func(name string) (*lock.Grant, error) {
		l, err := client.Acquire(name)
		if err != nil {
			return nil, err
		}
		return &lock.Grant{Release: l.Close}, nil
	})
}
