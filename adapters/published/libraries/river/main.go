// Command river enqueues jobs with River, and works on them.
package main

import (
	"context"
	"log"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"distsim/adapters/published/contract"
)

type jobArgs struct {
	ID string `json:"id"`
}

func (jobArgs) Kind() string { return "job" }

type worker struct {
	river.WorkerDefaults[jobArgs]
}

func (*worker) Work(_ context.Context, job *river.Job[jobArgs]) error {
	return contract.Work(job.Args.ID)
}

func main() {
	ctx := context.Background()
	pool, err := pgxpool.New(ctx, "postgres://postgres@db/postgres")
	if err != nil {
		log.Fatal(err)
	}
	driver := riverpgxv5.New(pool)
	migrate(ctx, driver)

	workers := river.NewWorkers()
	river.AddWorker(workers, &worker{})
	client, err := river.NewClient(driver, &river.Config{
		Queues:  map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: 100}},
		Workers: workers,

		// By default a job whose worker is lost waits for an hour. That time must be longer than the timeout.
		RescueStuckJobsAfter: 30 * time.Second,
		JobTimeout:           15 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	if err := client.Start(ctx); err != nil {
		log.Fatal(err)
	}
	contract.ServeQueue(func(ctx context.Context, id string) error {
		return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			_, err := client.InsertTx(ctx, tx, jobArgs{ID: id}, nil)
			return err
		})
	})
	if err := client.Stop(ctx); err != nil {
		log.Fatal(err)
	}
}

// migrate creates River's tables. It tries again if the database is down, or another app is creating them.
func migrate(ctx context.Context, driver *riverpgxv5.Driver) {
	migrator, err := rivermigrate.New(driver, nil)
	if err != nil {
		log.Fatal(err)
	}
	for {
		_, err := migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
		if err == nil {
			return
		}
		log.Print(err)
		time.Sleep(time.Second)
	}
}
