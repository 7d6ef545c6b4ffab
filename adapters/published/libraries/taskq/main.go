// Command taskq enqueues jobs with taskq. With the argument "worker" it works on them instead.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/go-redis/redis/v8"
	"github.com/vmihailenco/taskq/v3"
	"github.com/vmihailenco/taskq/v3/redisq"

	"distsim/adapters/published/contract"
)

func main() {
	factory := redisq.NewFactory()
	queue := factory.RegisterQueue(&taskq.QueueOptions{
		Name:  "jobs",
		Redis: redis.NewClient(&redis.Options{Addr: "db:6379"}),

		// By default a job whose worker is lost waits for five minutes.
		ReservationTimeout: 30 * time.Second,
	})
	task := taskq.RegisterTask(&taskq.TaskOptions{Name: "job", Handler: contract.Work})
	if len(os.Args) > 1 && os.Args[1] == "worker" {
		work(queue)
	} else {
		contract.ServeQueue(func(ctx context.Context, id string) error { return queue.Add(task.WithArgs(ctx, id)) })
	}
	if err := factory.Close(); err != nil {
		log.Fatal(err)
	}
}

// work consumes the queue until SIGTERM.
func work(queue taskq.Queue) {
	terminated, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	if err := queue.Consumer().Start(context.Background()); err != nil {
		log.Fatal(err)
	}
	<-terminated.Done()
}
