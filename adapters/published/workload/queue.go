package main

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"time"

	"distsim/adapters/published/contract"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func submitJobs(hosts []string) {
	for range 15 {
		time.Sleep(rand.N(800 * time.Millisecond))
		id := guest.Unique()
		guest.Do(ops.Submit{ID: id}, func() (bool, error) {
			_, err := contract.Call[any](oneOf(hosts), "enqueue", id)
			return true, err
		})
	}
}

// auditJobs lists the jobs that are done. Before that, a new job shows whether the workers are still alive.
func auditJobs(hosts []string) {
	id := guest.Unique()
	guest.Do(ops.Submit{ID: id}, func() (bool, error) {
		if _, err := contract.Call[any](oneOf(hosts), "enqueue", id); err != nil {
			return false, err
		}
		if _, err := contract.Call[any]("ledger", "await", id); err != nil {
			return false, fmt.Errorf("no worker has done this new job: %w", err)
		}
		return true, nil
	})
	guest.Do(ops.Effects{Of: "run"}, func() ([]string, error) { return contract.Call[[]string]("ledger", "list") })
}

// serveLedger records the jobs that workers have done.
func serveLedger() {
	var mu sync.Mutex
	var done []string
	grown := make(chan struct{}) // is closed and replaced when a job is done
	contract.Handle("/done/{id}", func(r *http.Request) (any, error) {
		mu.Lock()
		defer mu.Unlock()
		done = append(done, r.PathValue("id"))
		close(grown)
		grown = make(chan struct{})
		return nil, nil
	})
	contract.Handle("/await/{id}", func(r *http.Request) (any, error) {
		for {
			mu.Lock()
			isDone, next := slices.Contains(done, r.PathValue("id")), grown
			mu.Unlock()
			if isDone {
				return nil, nil
			}
			select {
			case <-next:
			case <-r.Context().Done():
				return nil, r.Context().Err()
			}
		}
	})
	contract.Handle("/list", func(*http.Request) (any, error) {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(done), nil
	})
	contract.Serve()
}
