package main

import (
	"encoding/gob"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
)

type (
	Enqueue  struct{ ID string }
	Claim    struct{ Queue string }
	Complete Job
	List     struct{ Queue string }
	Results  map[string]string
)

func init() {
	for _, v := range []any{Enqueue{}, Claim{}, Complete{}, List{}, Job{}, Results{}} {
		gob.Register(v)
	}
}

func TestJobQueue(t *testing.T) {
	jobq := guest.Build(t, ".")
	jobq.Env = bug.Env()
	cfg := simtest.Standard()
	cfg.Check = check
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(jobq.Node())
		w.AddClient(producer.Node())
		w.AddClient(worker.Node())
		w.AddClient(worker.Node())
	})
}

var producer = guest.Func(func() {
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() {
			for range 15 {
				time.Sleep(rand.N(300 * time.Millisecond))
				j := Job{ID: guest.Unique(), Payload: strings.Repeat("x", 50+rand.N(600))}
				guest.Do(Enqueue{j.ID}, func() (bool, error) { return rpc.Call[bool]("n1", "enqueue", j, time.Second) })
			}
		})
	}
	wg.Wait()
	list()
})

var worker = guest.Func(func() {
	for range 25 {
		j, err := guest.Do(Claim{"jobs"}, func() (Job, error) {
			j, err := rpc.Call[Job]("n1", "claim", Job{}, time.Second)
			return Job{ID: j.ID, Attempt: j.Attempt}, err
		})
		time.Sleep(50*time.Millisecond + rand.N(150*time.Millisecond))
		if err != nil || j.ID == "" {
			continue
		}
		j.Result = guest.Unique()
		guest.Do(Complete(j), func() (bool, error) { return rpc.Retry[bool]("n1", "complete", j, time.Second), nil })
	}
	list()
})

func list() {
	guest.Do(List{"jobs"}, func() (Results, error) { return rpc.Retry[Results]("n1", "list", Job{}, time.Second), nil })
}

// check demands that no attempt is handed out twice, that only the last attempt
// completes a job, and that acknowledged jobs and results are kept.
func check(w *sim.World) error {
	var done []history.Op
	claimed, last := map[Job]bool{}, map[string]int{}
	for _, op := range w.History() {
		if op.Outcome != history.OK {
			continue
		}
		done = append(done, op)
		if j, ok := op.Output.(Job); ok && j.ID != "" {
			if claimed[j] {
				return fmt.Errorf("attempt %d of job %s was handed out twice", j.Attempt, j.ID)
			}
			claimed[j], last[j.ID] = true, max(last[j.ID], j.Attempt)
		}
	}
	for _, op := range done {
		var id, result string
		switch in := op.Input.(type) {
		case Enqueue:
			id = in.ID
		case Complete:
			if op.Output != true {
				continue
			}
			if in.Attempt < last[in.ID] {
				return fmt.Errorf("attempt %d completed job %s, which also had attempt %d", in.Attempt, in.ID, last[in.ID])
			}
			id, result = in.ID, in.Result
		default:
			continue
		}
		for _, later := range done {
			results, ok := later.Output.(Results)
			if !ok || later.Invoked < op.Returned {
				continue
			}
			if got, found := results[id]; !found {
				return fmt.Errorf("job %s is lost", id)
			} else if result != "" && got != result {
				return fmt.Errorf("job %s has the result %q, but %q was accepted", id, got, result)
			}
		}
	}
	return nil
}
