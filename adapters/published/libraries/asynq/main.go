// Command asynq enqueues jobs with asynq, and works on them.
package main

import (
	"context"
	"log"
	"time"

	"github.com/hibiken/asynq"

	"distsim/adapters/published/contract"
)

func main() {
	redis := asynq.RedisClientOpt{Addr: "db:6379"}
	mux := asynq.NewServeMux()
	mux.HandleFunc("job", func(_ context.Context, task *asynq.Task) error { return contract.Work(string(task.Payload())) })
	worker := asynq.NewServer(redis, asynq.Config{})
	if err := worker.Start(mux); err != nil {
		log.Fatal(err)
	}
	defer worker.Shutdown()

	client := asynq.NewClient(redis)
	contract.ServeQueue(func(_ context.Context, id string) error {
		// With the default timeout, a job whose worker is lost would wait for half an hour.
		_, err := client.Enqueue(asynq.NewTask("job", []byte(id)), asynq.Timeout(10*time.Second))
		return err
	})
}
