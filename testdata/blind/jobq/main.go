// Jobq is a durable job queue. A worker claims a job for the time of a lease.
// When the lease runs out, the job is handed out again with the next attempt
// number, and only the latest attempt can complete it.
package main

import (
	"errors"
	"flag"
	"log"
	"path/filepath"
	"sync"
	"time"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
	"example.com/blind/internal/wal"
)

const lease = time.Second

// A Job is the request and the response of most methods.
type Job struct {
	ID      string
	Payload string `json:",omitempty"`
	Attempt int    `json:",omitempty"`
	Result  string `json:",omitempty"`
}

type record struct {
	Op string
	Job
}

type entry struct {
	Job
	done     bool
	deadline time.Time
}

type queue struct {
	mu    sync.Mutex
	log   *wal.Log
	jobs  map[string]*entry
	order []*entry
}

func main() {
	dir := flag.String("data", "/data", "data directory")
	flag.Parse()
	q := &queue{jobs: map[string]*entry{}}
	q.log = wal.Open(filepath.Join(*dir, "jobs.log"), q.apply)
	rpc.Handle("enqueue", durably(q, q.enqueue))
	rpc.Handle("claim", durably(q, q.claim))
	rpc.Handle("complete", durably(q, q.complete))
	rpc.Handle("list", durably(q, q.list))
	rpc.Serve()
}

// durably runs a method under the lock, and responds once everything that the
// method has seen or written is on the disk.
func durably[Out any](q *queue, method func(Job) (Out, error)) func(Job) (Out, error) {
	return func(in Job) (Out, error) {
		q.mu.Lock()
		out, err := method(in)
		q.mu.Unlock()
		q.log.Sync()
		return out, err
	}
}

// apply changes the state. At recovery, each running job gets a new lease.
func (q *queue) apply(r record) {
	switch e := q.jobs[r.ID]; r.Op {
	case "enqueue":
		e = &entry{Job: r.Job}
		q.jobs[r.ID] = e
		q.order = append(q.order, e)
	case "claim":
		e.Attempt, e.deadline = r.Attempt, time.Now().Add(lease)
	case "complete":
		e.done, e.Result, e.Payload = true, r.Result, ""
	}
}

func (q *queue) write(op string, j Job) {
	r := record{op, j}
	q.log.Append(r)
	q.apply(r)
}

// enqueue adds a job, unless its ID is known.
func (q *queue) enqueue(j Job) (bool, error) {
	if j.ID == "" {
		return false, errors.New("a job needs an ID")
	}
	if q.jobs[j.ID] == nil {
		q.write("enqueue", Job{ID: j.ID, Payload: j.Payload})
	}
	return true, nil
}

// claim returns the oldest job that is available, or one without an ID.
func (q *queue) claim(Job) (Job, error) {
	now := time.Now()
	for _, e := range q.order {
		if e.done || now.Before(e.deadline) {
			continue
		}
		if e.Attempt > 0 {
			log.Printf("attempt %d of %s has timed out", e.Attempt, e.ID)
		}
		q.write("claim", Job{ID: e.ID, Attempt: e.Attempt + 1})
		return e.Job, nil
	}
	return Job{}, nil
}

// complete stores a result, and reports whether it is the job's result.
// A worker may repeat the call.
func (q *queue) complete(j Job) (bool, error) {
	e := q.jobs[j.ID]
	if e == nil || e.Attempt == 0 {
		return false, nil
	}
	if e.done {
		return e.Attempt == j.Attempt && e.Result == j.Result, nil
	}
	owner := e.Attempt == j.Attempt
	if bug.On("stale-complete") {
		owner = time.Now().Before(e.deadline)
	}
	if !owner {
		log.Printf("rejected attempt %d of %s", j.Attempt, j.ID)
		return false, nil
	}
	q.write("complete", Job{ID: j.ID, Result: j.Result})
	return true, nil
}

// list returns the result of every job; that of an unfinished job is empty.
func (q *queue) list(Job) (map[string]string, error) {
	results := map[string]string{}
	for _, e := range q.order {
		results[e.ID] = e.Result
	}
	return results, nil
}
