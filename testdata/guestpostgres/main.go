// Command shop is the service on PostgreSQL that docs/programs/guests.md tests. It has a bug.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

func main() {
	db, err := pgxpool.New(context.Background(), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	go work(db)
	http.HandleFunc("POST /orders/{id}", func(w http.ResponseWriter, r *http.Request) {
		if _, err := db.Exec(r.Context(), "INSERT INTO queue VALUES ($1)", r.PathValue("id")); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}

func work(db *pgxpool.Pool) {
	for {
		if err := shipNext(db); err != nil {
			if !errors.Is(err, pgx.ErrNoRows) {
				log.Print(err)
			}
			time.Sleep(200 * time.Millisecond)
		}
	}
}

const packingTime = 300 * time.Millisecond

// shipNext ships one order. It stays in the queue until that is done, so a crash cannot lose it.
func shipNext(db *pgxpool.Pool) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	var order string
	if err := db.QueryRow(ctx, "SELECT id FROM queue LIMIT 1").Scan(&order); err != nil {
		return err
	}
	if _, err := db.Exec(ctx, "INSERT INTO shipments VALUES ($1)", order); err != nil {
		return err
	}
	log.Print("booked a shipment for ", order)
	time.Sleep(packingTime)
	_, err := db.Exec(ctx, "DELETE FROM queue WHERE id = $1", order)
	return err
}
